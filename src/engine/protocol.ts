/**
 * The types that the kernel, the algorithms and all code that reads a run share. Other modules import them from here.
 * Start reading at `layerTypes.ts`. `WorldView` in `runRecordTypes.ts` is what checkers and the UI can see.
 */
export type * from '../lib/graphs/topologyTypes';
export type * from './types/algorithmTypes';
export type * from './types/bugTypes';
export type * from './types/commandTypes';
export type * from './types/decisionTypes';
export type * from './types/diagramTypes';
export type * from './types/plainRuleTypes';
export type * from './types/whyTypes';
export type * from './types/detectionTypes';
export type * from './types/eventConditionTypes';
export type * from './types/layerTypes';
export type * from './types/messageTypes';
export type * from './types/paramSpec';
export type * from './types/decorationTypes';
export type * from './types/logPresentationTypes';
export type * from './types/presentationTypes';
export type * from './types/recordTypes';
export type * from './types/textTypes';
export type * from './types/ruleTypes';
export type * from './types/runRecordTypes';
export type * from './types/sidePanelTypes';
export type * from './types/valueTypes';
export type * from './types/workloadTypes';
export type { CommandSkipReason } from './commands/skipReasons';
export type * from './types/supervisionTypes';
