/** Sends a write to the leader. With several leaders, it opens a menu of them. */
import { ChevronDown, Send } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getReplication } from '../../../session/logs/logGrid';
import { listWriteTargets, sendWrite } from '../../state/actions/sendWrite';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { MenuButton } from '../menus/MenuButton';
import { FaultButton } from './FaultButtons';

export function SendWriteButton(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useSessionTick();
  const { algorithm, world } = app.session;
  if (getReplication(algorithm) === undefined) return null;
  const [leader, other] = listWriteTargets(world);
  const label = t('write.send');
  const button = { label, 'aria-label': label, icon: Send, className: 'send-write' };
  const text = <span data-short={t('write.short')}>{label}</span>;
  return other === undefined ? (
    <FaultButton
      {...button}
      reasonKey={leader === undefined ? 'write.noLeader' : null}
      onPress={() => sendWrite(app, leader!)}
    >
      {text}
    </FaultButton>
  ) : (
    <MenuButton {...button} menu="write" variant="outlined">
      {text}
      <ChevronDown size={16} aria-hidden />
    </MenuButton>
  );
}
