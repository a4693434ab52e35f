// Types of the <tsunagu-demo> custom element. See docs/embedding.md.

/** The name of a figure. */
export type FigureName =
  | 'provision'
  | 'attach-mount'
  | 'sharing'
  | 'moving'
  | 'zones'
  | 'volumes'
  | 'rollout'
  | 'unreachable'
  | 'downtime'
  | 'failover'
  | 'node-failure'
  | 'pv-size'
  | 'pv-class'
  | 'pv-node'
  | 'pv-binding'
  | 'reclaim'
  | 'rebind'
  | 'unmount'
  | 'host-mount'
  | 'cold-start'
  | 'late-binding'
  | 'majority'
  | 'partition'
  | 'placement'
  | 'slow-vpn'
  | 'quorum'
  | 'outage'
  | 'request-path'
  | 'playground';

/** The attributes of the element, which are also the props of a Vue component, except for `lesson`. */
export interface TsunaguAttributes {
  /** The name of the figure to show. Defaults to `volumes`. */
  lesson?: FigureName;
  lang?: 'ja' | 'en';
  /** Defaults to `auto`, which matches the host page. */
  theme?: 'auto' | 'light' | 'dark';
  /** A permalink code to start from, such as `v1.volumes.…`. */
  state?: string;
  /**
   * `chapter` hides undo, redo and the link button, and the two access modes of `volumes` that the
   * chapter's demo lacks. In Japanese, the chapter's figures then use its words. Defaults to `full`.
   */
  controls?: 'full' | 'chapter';
  /** For the playground: the name of a built-in challenge, or the text of a challenge file. */
  challenge?: string;
  /** For the playground without a `challenge`: the cluster in which the reader plays freely. */
  scenario?: 'single-node' | 'late-binding' | 'quorum';
}

/** The events of the element. All of them bubble and cross shadow DOM boundaries. */
export interface TsunaguEventMap {
  /** The figure has become interactive. */
  'tsunagu:ready': CustomEvent<{ lesson: string }>;
  /**
   * A step was taken, undone or redone. `outcome` is `ok`, the slug of the rule that rejected the
   * step, or a figure-specific slug for the current state, such as `warm-start`. `state` is the
   * permalink code.
   */
  'tsunagu:step': CustomEvent<{ lesson: string; step: number; outcome: string; state: string }>;
  /** The figure or its permalink could not be loaded, or the figure has stopped. */
  'tsunagu:error': CustomEvent<{ lesson: string; reason: string }>;
}

declare global {
  interface HTMLElementTagNameMap {
    'tsunagu-demo': HTMLElement;
  }
  interface GlobalEventHandlersEventMap extends TsunaguEventMap {}
}
