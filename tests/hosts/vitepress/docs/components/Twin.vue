<script setup>
// A minimal Vue version of the figure's two node cards. tests/benches/embed.mjs uses it as the
// baseline for start-up and clicks.
import { computed, onMounted, reactive } from 'vue'

onMounted(() => dispatchEvent(new Event('twin:ready')))

const nodes = ['node-a', 'node-b']
const state = reactive({ attached: null, pods: {}, outcome: 'ok', log: ['pv-1 を作った'] })

const badge = computed(() => {
  const podCount = Object.values(state.pods).flat().length
  return `pv-1 ・ ${state.attached ?? '未接続'} ・ ${podCount} 個から見えている`
})
const verdict = computed(() => {
  if (state.outcome !== 'ok') return state.log[0]
  if (state.attached) return `pv-1 は ${state.attached} に繋がっている`
  return 'pv-1 はどのノードにも繋がっていない'
})

function report(outcome, text) {
  state.outcome = outcome
  state.log = [text, ...state.log].slice(0, 50)
}
function attach(node) {
  if (state.attached && state.attached !== node)
    return report('attached-elsewhere', `${node} には繋げない。pv-1 は ${state.attached} にある`)
  state.attached = node
  report('ok', `pv-1 を ${node} に繋いだ`)
}
function mount(node) {
  if (state.attached !== node) return report('not-attached-here', `${node} には繋がっていない`)
  const pods = (state.pods[node] ??= [])
  pods.push(`web-${pods.length + 1}`)
  report('ok', `${pods.at(-1)} に見せた`)
}
function unmountAll() {
  state.pods = {}
  report('ok', 'すべて見えなくした')
}
function detach() {
  if (Object.values(state.pods).flat().length) return report('still-mounted', 'まだ見ている Pod がある')
  state.attached = null
  report('ok', 'ノードから外した')
}
</script>

<template>
  <div class="twin" data-figure="twin" :data-outcome="state.outcome">
    <p data-role="badge">{{ badge }}</p>
    <div class="cards">
      <section v-for="node in nodes" :key="node" :data-node="node" :data-attached="state.attached === node">
        <h3>{{ node }}</h3>
        <p>{{ state.attached === node ? 'pv-1 が繋がっている' : '繋がっていない' }}</p>
        <ul><li v-for="pod in state.pods[node] ?? []" :key="pod" :data-pod="pod">{{ pod }}</li></ul>
        <button data-action="attach" @click="attach(node)">繋ぐ</button>
        <button data-action="mount" @click="mount(node)">Pod に見せる</button>
      </section>
    </div>
    <button data-action="unmount-all" @click="unmountAll">すべて見えなくする</button>
    <button data-action="detach" @click="detach">ノードから外す</button>
    <p data-role="verdict" role="status">{{ verdict }}</p>
    <ul data-role="log"><li v-for="(line, index) in state.log" :key="state.log.length - index">{{ line }}</li></ul>
  </div>
</template>

<style scoped>
.twin { border: 1px solid var(--vp-c-divider); padding: 12px }
.cards { display: grid; grid-template-columns: 1fr 1fr; gap: 12px }
button { padding: 4px 10px; background: var(--vp-c-default-soft) }
[data-role='log'] { height: 160px; overflow: auto }
</style>
