/** The Full legend dialog, which explains every symbol in the cluster view and the leader bar. */
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LegendIcon } from '../../../render/LegendIcon';
import { LEGEND_ENTRY_ORDER } from '../../../drawing/legend/buildLegend';
import { useApp } from '../../state/context/appContext';
import type { LegendRow } from './fullLegendStore';
import { fullLegendStore } from './fullLegendStore';
import './fullLegend.css';

/** `children` is the leader bar's legend. */
export function FullLegendDialog({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const { leadershipRule } = useApp().session.algorithm;
  const [{ rows }] = useState(fullLegendStore.getState);
  // The Help menu opens this dialog without rows, and must not get those of an earlier picture.
  useEffect(() => fullLegendStore.setState({ rows: [] }), []);
  const others = LEGEND_ENTRY_ORDER.filter((key) => !rows.some(({ icon }) => icon.of === key)).map(
    (key): LegendRow => ({
      icon: { of: key, initial: undefined, dots: true },
      text: t(`legend.${key}`, { context: leadershipRule }),
    }),
  );
  return (
    <div className="stack stack--loose full-legend">
      {rows.length > 0 && <h3>{t('fullLegend.current')}</h3>}
      <LegendRows rows={rows} />
      <h3>{t('fullLegend.leaderBar')}</h3>
      {children}
      <details className="disclosure" open={rows.length === 0}>
        <summary>{t('fullLegend.others')}</summary>
        <LegendRows rows={others} />
      </details>
    </div>
  );
}

function LegendRows({ rows }: { readonly rows: readonly LegendRow[] }): ReactNode {
  return (
    <ul className="full-legend__rows">
      {rows.map(({ icon, text }) => (
        <li key={icon.of}>
          <LegendIcon {...icon} />
          {text}
        </li>
      ))}
    </ul>
  );
}
