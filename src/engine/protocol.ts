/**
 * The types that the kernel, the algorithms and all code that reads a run share. Other modules import them from here.
 * Start reading at `layerTypes.ts`. `WorldView` in `runRecordTypes.ts` is what checkers and the UI can see.
 */
export type * from '../lib/topologyTypes';
export type * from './algorithmTypes';
export type * from './bugTypes';
export type * from './commandTypes';
export type * from './eventConditionTypes';
export type * from './layerTypes';
export type * from './messageTypes';
export type * from './paramSpec';
export type * from './decorationTypes';
export type * from './logPresentationTypes';
export type * from './presentationTypes';
export type * from './textTypes';
export type * from './ruleTypes';
export type * from './runRecordTypes';
export type * from './valueTypes';
export type * from './workloadTypes';
export type { CommandSkipReason } from './skipReasons';
