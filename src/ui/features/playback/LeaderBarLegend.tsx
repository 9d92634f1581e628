/**
 * The legend for the leader bar's symbols, shown in the Full legend and Shortcuts dialogs.
 */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import {
  EVENT_SYMBOL_STYLES,
  EVENT_SYMBOLS_BY_SEVERITY,
} from '../../../narration/key-events/keyEvent';
import { KeyEventIcon } from '../../../render/leader-bar/KeyEventIcon';
import { BAND_RADIUS } from '../../../render/leader-bar/StatusBar';
import { LEADER_BAR_SYMBOLS } from '../../../drawing/leader-bar/leaderBarLayout';
import { timeNavigationTexts } from '../../../i18n/en/timeNavigation';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import './playbackDialog.css';

registerUiTranslations(timeNavigationTexts);

const WIDTH = 44;

const BANDS: readonly (readonly [string, ReactNode])[] = [
  ['period', <LeadershipSample key="period" y={2} height={16} name="n3" />],
  [
    'two',
    <rect key="two" className="strip__conflict" y={2} width={WIDTH} height={16} rx={BAND_RADIUS} />,
  ],
  [
    'gap',
    <rect key="gap" className="strip__gap" y={2} width={WIDTH} height={16} rx={BAND_RADIUS} />,
  ],
  [
    'crowd',
    <g key="crowd">
      <rect className="strip__crowd" x={18} y={2} width={8} height={16} />
      <rect x={18} y={2} width={8} height={16} fill="url(#strip-pattern-crowd)" />
    </g>,
  ],
];

const LINES: readonly (readonly [string, ReactNode])[] = [
  [
    'loop',
    <g key="loop" className="strip__loop">
      <line x1={8} x2={8} y1={2} y2={18} />
      <line x1={36} x2={36} y1={2} y2={18} />
      <line x1={8} x2={36} y1={18} y2={18} />
    </g>,
  ],
];

function LeadershipSample(props: {
  readonly y: number;
  readonly height: number;
  readonly name: string;
}): ReactNode {
  const box = { x: 1, y: props.y, width: WIDTH - 2, height: props.height };
  return (
    <>
      <rect {...box} className="strip__period" rx={BAND_RADIUS} />
      <text className="strip__name" fontSize={14} x={6} y={props.y + 12.5}>
        {props.name}
      </text>
    </>
  );
}

export function LeaderBarLegend(): ReactNode {
  const { t } = useTranslation();
  const marks = EVENT_SYMBOLS_BY_SEVERITY.filter((kind) => LEADER_BAR_SYMBOLS.includes(kind)).map(
    (kind) =>
      [
        kind,
        <g key={kind} transform="translate(22 10)">
          <KeyEventIcon look={EVENT_SYMBOL_STYLES[kind]} x={0} />
        </g>,
      ] as const,
  );
  const count = (
    <g key="count" transform="translate(12 10)">
      <KeyEventIcon look={EVENT_SYMBOL_STYLES.crash} x={0} />
      <text className="strip__count" x={8} y={5}>
        ×3
      </text>
    </g>
  );
  return (
    <div className="stack strip-key">
      <Group title={t('stripKey.band')} lines={BANDS} />
      <Group title={t('stripKey.above')} lines={LINES} />
      <Group title={t('stripKey.markers')} lines={[...marks, ['count', count]]} />
    </div>
  );
}

interface GroupProps {
  readonly title: string;
  readonly lines: readonly (readonly [string, ReactNode])[];
}

function Group({ title, lines }: GroupProps): ReactNode {
  const { t } = useTranslation();
  return (
    <section>
      <h3>{title}</h3>
      <ul>
        {lines.map(([name, symbol]) => (
          <li key={name}>
            <svg width={WIDTH} height={20} aria-hidden="true" focusable="false">
              {symbol}
            </svg>
            {t(`stripKey.${name}`)}
          </li>
        ))}
      </ul>
    </section>
  );
}
