/** The Full legend dialog, which explains every symbol in the cluster view and the leader bar. */
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LegendIcon } from '../../../render/LegendIcon';
import {
  LEGEND_ENTRY_ORDER,
  buildStageLegend,
  getLegendEntries,
} from '../../../drawing/legend/buildLegend';
import { useApp } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import { createAlgorithmTranslator } from '../../lib/labels/nodeDescriptionsAndLabels';
import type { LegendRow } from './legendRows';
import { buildLegendRows } from './legendRows';
import './fullLegend.css';

/** `children` is the leader bar's legend. */
export function FullLegendDialog({ children }: { readonly children: ReactNode }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { algorithm } = app.session;
  const [rows] = useState(() => {
    const scene = app.gestures.port?.scene();
    if (!scene || getComparison(app) !== null) return [];
    const words = createAlgorithmTranslator(t, () => algorithm);
    return buildLegendRows(
      getLegendEntries(buildStageLegend(scene)),
      scene,
      algorithm,
      words,
      'full',
    );
  });
  const others = LEGEND_ENTRY_ORDER.filter((key) => !rows.some(({ icon }) => icon.of === key)).map(
    (key): LegendRow => ({
      icon: { of: key, initial: undefined, dots: true },
      text: t(`legend.${key}`, { context: algorithm.leadershipRule }),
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
