// Types of the Vue component. See docs/embedding.md.
import type { DefineComponent } from 'vue';
import type { TsunaguAttributes } from './tsunagu.js';

declare const Tsunagu: DefineComponent<TsunaguAttributes>;
export default Tsunagu;
