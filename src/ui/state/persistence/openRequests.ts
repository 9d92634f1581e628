/** Decides which of several runs that are loading at the same time may open. */
import type { App } from '../context/appContext';
import type { OpenCause } from '../modes/modeTransitions';

export interface OpenRequests {
  /** Call before loading. Call the result afterward: it returns false if the request is out of date. */
  readonly begin: (cause: OpenCause) => () => boolean;
  readonly cancel: () => void;
}

/**
 * The user's latest choice of something else always opens. A revision or a scene belongs to what was
 * open when it was requested, so it never displaces that choice.
 */
export function createOpenRequests(mode: App['mode']): OpenRequests {
  let latestChoice = 0;
  let latestRevision = 0;
  const dropRevision = (): void => void ++latestRevision;
  return {
    begin: (cause) => {
      const revision = ++latestRevision;
      if (cause !== 'open') {
        mode.onLeave(dropRevision);
        return () => revision === latestRevision;
      }
      const choice = ++latestChoice;
      return () => {
        if (choice === latestChoice) dropRevision();
        return choice === latestChoice;
      };
    },
    cancel: () => {
      latestChoice += 1;
      dropRevision();
    },
  };
}
