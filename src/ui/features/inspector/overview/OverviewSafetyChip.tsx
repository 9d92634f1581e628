/** Says whether the run has violated safety up to the playhead. */
import { Check, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { hasHadConflict } from '../../../../measure/measureAtPlayhead';
import { findViolatedProperty } from '../../../../session/safetyViolations';
import { Chip } from '../../../components/Chip';
import { useApp, useSessionTick } from '../../../state/context/appContext';

export function OverviewSafetyChip(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const id = findViolatedProperty(session)?.id;
  if (id !== undefined || hasHadConflict(session))
    return (
      <Chip tone="bad" icon={TriangleAlert}>
        {t(id === undefined ? 'overview.hadConflict' : 'overview.unsafe', { id })}
      </Chip>
    );
  const stall = session
    .findings()
    .find(({ breach }) => breach?.isStall && breach.event < session.playhead.event);
  if (stall) return <Chip icon={TriangleAlert}>{t('overview.stalled', { id: stall.id })}</Chip>;
  return (
    <Chip tone="good" icon={Check}>
      {t('overview.safe')}
    </Chip>
  );
}
