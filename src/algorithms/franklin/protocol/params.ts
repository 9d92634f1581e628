/** The parameters of Franklin's algorithm. */
import { INITIATORS } from '../../../sdk/initiators';
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = { initiators: INITIATORS } as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
