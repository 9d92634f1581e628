/** What a person has chosen of how a stage is looked at, for its pictures. */
import type { StageLook } from '../../export/stage';
import type { App } from '../app';

/** A closer look is one at a stage of that very size, so `asSeen` alone has it. */
export function stageLook({ stores }: App, asSeen = false): StageLook {
  const { messages, realNames, positions, zoom, named } = stores.view.getState();
  return { messages, realNames, positions, zoom: asSeen ? zoom : null, named };
}
