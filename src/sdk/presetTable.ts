/** The examples of an algorithm as one table by id: title, what to watch, and the scenario stand together. */
/* oxlint-disable conclave/no-restricted-syntax -- the order of the examples is that of the library; it decides no run */
import type { Json, Preset } from '../engine/protocol';

export interface Example {
  readonly title: string;
  /** What to look at. A test holds that it happens. */
  readonly watch: string;
  /** Named after the title, unless it says otherwise. */
  readonly scenario: { readonly [field: string]: Json };
}

export type Examples = { readonly [id: string]: Example };

export function presetsOf(examples: Examples): readonly Preset[] {
  return Object.entries(examples).map(([id, { title, scenario }]) => ({
    id,
    title: `preset.${id}.title`,
    watch: `preset.${id}.watch`,
    scenario: { v: 2, name: title, ...scenario },
  }));
}

/** Their titles and what to watch, by key. */
export function presetTextsOf(examples: Examples): { readonly [key: string]: string } {
  const texts: { [key: string]: string } = {};
  for (const [id, { title, watch }] of Object.entries(examples)) {
    texts[`preset.${id}.title`] = title;
    texts[`preset.${id}.watch`] = watch;
  }
  return texts;
}
