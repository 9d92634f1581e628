/** The actions that the presentation's bar offers: Resume or Send a write, Crash leader, and either Partition or Heal. */
import type { LucideIcon } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { hasCutLinksOrBlockedMessages } from '../../state/player/quickNodeActions';
import {
  findPausedNode,
  getPresenterActionBlockReason,
  listPresenterActions,
  runPresenterFaultAction,
} from './presenterFaultActions';

const LABEL_KEYS = {
  resume: 'way.resume',
  write: 'write.send',
  crash: 'faults.crash',
  cut: 'faults.partition',
  heal: 'button.heal',
} as const;

interface OfferedFault {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly disabledReason: string | null;
  readonly run: () => void;
}

export function usePresenterFaults(): readonly OfferedFault[] {
  const app = useApp();
  const { t } = useTranslation();
  useSessionTick();
  // Faults become possible once a scene has opened.
  useStore(app.guide);
  const omitted = hasCutLinksOrBlockedMessages(app.session) ? 'cut' : 'heal';
  return listPresenterActions(app)
    .filter(({ id }) => id !== omitted)
    .map((action) => {
      const reason = getPresenterActionBlockReason(app, action);
      return {
        label: t(LABEL_KEYS[action.id], { node: findPausedNode(app.session) }),
        icon: action.icon,
        disabledReason: reason === null ? null : t(reason),
        run: () => void runPresenterFaultAction(app, action.id),
      };
    });
}
