// An ordinary VitePress configuration with nothing specific to Tsunagu.
export default {
  lang: 'ja',
  title: 'ストレージ入門',
  base: '/book/',
  themeConfig: {
    sidebar: [
      { text: 'ボリューム', link: '/parts/volumes' },
      { text: '次の章', link: '/parts/next' },
    ],
  },
};
