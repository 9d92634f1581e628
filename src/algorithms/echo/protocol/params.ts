/** The parameters of the echo algorithm with extinction. */
import { LABELED_INITIATORS } from '../../../sdk/initiators';
import type { ParamDefinitions, ResolvedParams } from '../../../sdk/params';

export const params = { initiators: LABELED_INITIATORS } as const satisfies ParamDefinitions;

export type Params = ResolvedParams<typeof params>;
