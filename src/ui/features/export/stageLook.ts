/** What a person has chosen of how a stage is looked at, for its pictures. */
import type { StageLook } from '../../../export/stage';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';

/** A closer look is one at a stage of that very size, so `asSeen` alone has it. */
export function stageLook({ stores }: App, asSeen = false): StageLook {
  const { messages, positions, zoom, named } = stores.view.getState();
  const { plainLabels } = pageStore.getState();
  return { messages, plainLabels, positions, zoom: asSeen ? zoom : null, named };
}
