/** The workload's metrics in the Overview, such as charges or uptime, up to the playhead. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorkloadMetrics } from '../../legend/useWorkloadMetrics';

export function OverviewWorkload(): ReactNode {
  const { t } = useTranslation();
  const metrics = useWorkloadMetrics();
  if (metrics.length === 0) return null;
  return (
    <section className="overview__workload">
      <h3>{t('overview.workload')}</h3>
      <dl className="overview__facts">
        {metrics.map(({ name, words, alarm }) => {
          const [label, value] = words.split(': ');
          return (
            <div key={name} className={alarm ? 'error-text strong' : undefined}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          );
        })}
      </dl>
    </section>
  );
}
