/** The type of a run that is compared with the main run. */
import type { LoadedScenario } from '../../../scenario/loadScenario';

export type ComparedRun = Pick<LoadedScenario, 'scenario' | 'algorithm'> &
  Partial<Pick<LoadedScenario, 'at'>>;
