/** The type of a run that is compared with the main run. */
import type { Loaded } from '../../../scenario/load';

export type BesideRun = Pick<Loaded, 'scenario' | 'algorithm'> & Partial<Pick<Loaded, 'at'>>;
