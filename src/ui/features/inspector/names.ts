/** Display names of messages and timers in the inspector panels. */
import { useTranslation } from 'react-i18next';
import type { AnyMessage } from '../../../engine/protocol';
import { looksOf } from '../../../scene/messageLooks';
import { formatMessageLabel } from '../../../narration/messageName';
import { useApp } from '../../state/context/app';
import { spaceOf } from '../../../i18n/words';

export interface Names {
  message(message: AnyMessage | null): string;
  timer(name: string): string;
}

export function useNames(): Names {
  const { t } = useTranslation();
  const { session } = useApp();
  const { face } = session.algorithm;
  const ns = spaceOf(session.algorithm);
  return {
    message: (message) => (message === null ? '' : formatMessageLabel(looksOf(session, message))),
    timer: (name) => {
      const wait = face.waits[name];
      return wait === undefined ? name : t(wait.word, { ns });
    },
  };
}
