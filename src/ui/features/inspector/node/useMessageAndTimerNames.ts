/** Display names of messages and timers in the inspector panels. */
import { useTranslation } from 'react-i18next';
import type { AnyMessage } from '../../../../engine/protocol';
import { getMessageAppearance } from '../../../../drawing/messages/messageAppearance';
import { formatMessageLabel } from '../../../../narration/formatMessageName';
import { useApp } from '../../../state/context/appContext';
import { getAlgorithmI18nNamespace } from '../../../../i18n/initTranslations';

export interface MessageAndTimerNames {
  message(message: AnyMessage | null): string;
  timer(name: string): string;
}

export function useMessageAndTimerNames(): MessageAndTimerNames {
  const { t } = useTranslation();
  const { session } = useApp();
  const { presentation } = session.algorithm;
  const ns = getAlgorithmI18nNamespace(session.algorithm);
  return {
    message: (message) =>
      message === null ? '' : formatMessageLabel(getMessageAppearance(session, message)),
    timer: (name) => {
      const wait = presentation.waits[name];
      return wait === undefined ? name : t(wait.word, { ns });
    },
  };
}
