/** The types of the protocol, which is all that the property checkers may import from it. */
export type { State } from './handlers';
export type { Params } from './params';
