/** Ω has only pseudocode, of which one rule belongs to an option. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

export const plainRules: PlainRules<Params> = {
  sets: {},
  options: [{ ids: ['OM2'], isOn: ({ growTimeout }) => growTimeout }],
};
