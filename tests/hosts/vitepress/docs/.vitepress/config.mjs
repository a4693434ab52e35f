// An ordinary VitePress configuration with nothing specific to Tsunagu.
export default {
  lang: 'ja',
  title: '保存の本',
  base: '/book/',
  themeConfig: {
    sidebar: [
      { text: 'ボリューム', link: '/parts/volumes' },
      { text: '次の章', link: '/parts/next' },
    ],
  },
};
