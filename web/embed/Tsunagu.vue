<script>
// The entry point of `tsunagu-embed/vue`. Vite's dev server pre-bundles any dependency with a .js
// entry point into another directory, where it would not find its WebAssembly modules.
import Tsunagu from './vue.js';

export default Tsunagu;
</script>
