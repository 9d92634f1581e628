/** What travels round the rings, and the signs of life: the fields of each message, in hash order. */
import type { ElectionMessages } from '../../../engine/protocol';
import { idOrNull, intOrNull } from '../../../lib/orNull';

/**
 * Who made a message and its number there, kept while it travels, so that it can be acknowledged and told
 * from another like it. Both null where nothing is acknowledged.
 */
export const MARK = { origin: idOrNull, number: intOrNull } as const;
const SIGNS = { PING: {}, PONG: {} } as const;
const COMMON = { ACK: { origin: 'id', number: 'int' }, ...SIGNS } as const;

export const CHANG_ROBERTS = {
  ELECTION: { id: 'int', ...MARK },
  ELECTED: { id: 'int', ...MARK },
  ...COMMON,
} as const;

export const LIST = {
  ELECTION: { initiator: 'id', list: { list: 'id' }, ...MARK },
  COORDINATOR: { initiator: 'id', leader: 'id', list: { list: 'id' }, ...MARK },
  ...COMMON,
} as const;

export const HIRSCHBERG_SINCLAIR = {
  /** `right`: it travels in the order of the nodes. */
  PROBE: { id: 'int', phase: 'int', hopsLeft: 'int', right: 'bool' },
  REPLY: { id: 'int', phase: 'int', right: 'bool' },
  ELECTED: { id: 'int' },
  ...SIGNS,
} as const;

export const PETERSON = {
  /** `second`: the second message of a phase, the id received, handed on. */
  ELECTION: { id: 'int', second: 'bool' },
  /** `by`: who found out and says so; with it the announcement ends. */
  ELECTED: { id: 'int', by: 'id' },
  ...SIGNS,
} as const;

/** For all variants. */
export const ELECTION_MESSAGES: ElectionMessages<
  keyof typeof CHANG_ROBERTS | keyof typeof LIST | keyof typeof HIRSCHBERG_SINCLAIR
> = {
  ELECTION: 'always',
  ELECTED: 'always',
  COORDINATOR: 'always',
  PROBE: 'always',
  REPLY: 'always',
};
