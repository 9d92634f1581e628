/**
 * The "Run many times" dialog: repeats the open run with many seeds, and shows the results as a
 * chart and a table.
 */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { CompareRow } from '../../../lab/compare';
import { scenarioOfRow } from '../../../lab/compare';
import { csvLines } from '../../../lab/csv';
import { BYTE_ORDER_MARK, formatCsvRow } from '../../../lib/csv';
import { listed, oversOf } from '../../../lab/overs';
import { valuesOf } from '../../../lab/sweep';
import { usualSelection } from '../../../lab/selection';
import { notify } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/pageStore';
import { GUARD_TEXT } from '../../../session/runEnd';
import type { App } from '../../state/context/app';
import { useApp } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { Press } from '../../components/Press';
import { saveText } from '../../lib/saveText';
import { tryExport } from '../../state/actions/tryExport';
import { number } from '../../../i18n/format';
import { manyTexts } from '../../../i18n/en/many';
import { addPageTexts } from '../../../i18n/words';
import { Bands } from './Bands';
import { ChartButtons } from './ChartButtons';
import { DotPlot } from './DotPlot';
import type { Figure } from './figures';
import { figuresOf } from './figures';
import type { Cluster, ManyState, Point } from './manyStore';
import { makeRuns, manyStore, stopRuns } from './manyStore';
import { scriptOf } from './script';
import { Promises } from './Promises';
import { StatisticCells, StatisticHeaders } from './Statistics';
import { useFigureName } from './useAmount';
import '../../../styles/many.css';

addPageTexts(manyTexts);

const COUNTS = [100, 1000, 10_000];
/** More values would be indistinguishable in the chart. */
const VALUES_MAX = 12;

/** Opens a dot's run at the start of its election, with a notice that leads back to the results. */
async function openRun({ ways, controls }: App, { report }: Point, row: CompareRow) {
  pageStore.setState({ dialog: null });
  const run = scenarioOfRow(report.scenario, row);
  if (!(await ways.openPlace(run, { event: 0, us: 0 }, 'push'))) return;
  controls.seekUs(Math.round((row.startMs ?? row.shiftMs) * 1000));
  const way = { key: 'many.back', go: () => pageStore.setState({ dialog: 'many' }) };
  notify({ key: 'notice.many', values: { seed: row.seed }, tone: 'info', way });
}

export function ManySheet(): ReactNode {
  const { t } = useTranslation();
  return (
    <div className="many">
      <p className="dialog__intro">{t('many.intro')}</p>
      <Form />
      <Outcome />
    </div>
  );
}

/** Returns the open run and, in a comparison, the other clusters, which get the same faults. */
function useClusters(): readonly Cluster[] {
  const { session, algorithms } = useApp();
  const sides = useStore(besideStore, ({ now }) => now?.sides);
  if (sides === undefined) {
    const { algorithm } = session;
    const name = algorithms.find((one) => one.id === algorithm.id)?.name ?? algorithm.id;
    return [
      { name, algorithm, scenario: { ...session.toScenario(), commands: scriptOf(session) } },
    ];
  }
  return sides.map(({ name, app }) => {
    // `shiftMs` was computed for this seed's leaders. The experiment recomputes it for each seed.
    const { shiftMs: _, ...scenario } = app.session.toScenario();
    const { algorithm } = app.session;
    return { name, algorithm, scenario: { ...scenario, commands: scriptOf(app.session) } };
  });
}

function Form(): ReactNode {
  const { t, i18n } = useTranslation();
  const id = useId();
  const { controls } = useApp();
  const progress = useStore(manyStore, (state) => state.progress);
  const clusters = useClusters();
  const [runs, setRuns] = useState(1000);
  const [over, setOver] = useState('');
  const [values, setValues] = useState('');
  const [varies, setVaries] = useState(true);
  const [judged, setJudged] = useState(false);
  const [first] = clusters;
  const overs = first === undefined ? [] : oversOf(first.scenario, first.algorithm);
  const choose = (name: string): void => {
    setOver(name);
    setValues(listed(overs.find((one) => one.name === name)?.values ?? []));
  };
  const found = valuesOf(values);
  const reason =
    over === '' || (found.length > 0 && found.length <= VALUES_MAX)
      ? null
      : found.length === 0
        ? t('many.values.none')
        : t('many.values.many', { count: found.length, most: VALUES_MAX });
  const isDone = (first?.scenario.commands ?? []).length > 0;
  const begin = (): void => {
    // The user is no longer watching the open run.
    controls.pause();
    const swept = over === '' ? null : { name: over, values: found };
    void makeRuns({ clusters, runs, varies, judged, over: swept });
  };
  return (
    <form
      className="many__form"
      onSubmit={(event) => {
        event.preventDefault();
        if (reason === null && progress === null) begin();
      }}
    >
      <label htmlFor={`${id}-runs`}>{t('many.runs')}</label>
      <select
        id={`${id}-runs`}
        className="field"
        value={runs}
        onChange={({ target }) => setRuns(Number(target.value))}
      >
        {COUNTS.map((count) => (
          <option key={count} value={count}>
            {number(count, 0, i18n.language)}
          </option>
        ))}
      </select>
      <label htmlFor={`${id}-over`}>{t('many.over')}</label>
      <select
        id={`${id}-over`}
        className="field"
        value={over}
        onChange={({ target }) => choose(target.value)}
      >
        <option value="">{t('many.over.none')}</option>
        {overs.map(({ name }) => (
          <option key={name} value={name}>
            {overWords(t, name)}
          </option>
        ))}
      </select>
      {over !== '' && (
        <>
          <label htmlFor={`${id}-values`}>{t('many.values')}</label>
          <input
            id={`${id}-values`}
            className="field"
            value={values}
            placeholder={t('many.values.hint')}
            onChange={({ target }) => setValues(target.value)}
          />
        </>
      )}
      {isDone && first?.scenario.shiftMs === undefined && (
        <label className="many__check" data-tip={t('many.varies.why')}>
          <input
            type="checkbox"
            checked={varies}
            onChange={({ target }) => setVaries(target.checked)}
          />
          {t('many.varies')}
        </label>
      )}
      <label className="many__check">
        <input
          type="checkbox"
          checked={judged}
          onChange={({ target }) => setJudged(target.checked)}
        />
        {t('many.judged')}
      </label>
      {progress === null ? (
        <Press className="button--strong" label={t('many.start')} reason={reason} onPress={begin}>
          {t('many.start')}
        </Press>
      ) : (
        <Press className="button--outlined" label={t('many.stop')} onPress={stopRuns}>
          {t('many.stop')}
        </Press>
      )}
      {progress !== null && (
        <progress
          value={progress}
          aria-label={t('many.progress', { percent: Math.floor(progress * 100) })}
        />
      )}
    </form>
  );
}

type Words = ReturnType<typeof useTranslation>['t'];

/** Algorithm parameters keep their own names, as in Settings. */
const overWords = (t: Words, name: string): string =>
  name === 'nodes' || name === 'loss' ? t(`many.over.${name}`) : name;

function Outcome(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const nameOf = useFigureName();
  const state = useStore(manyStore);
  const outcome = useRef<HTMLElement>(null);
  const { points, progress, problems, failed } = state;
  const [id, setId] = useState('downtimeMs');
  const [problem] = problems;
  if (problem !== undefined) {
    const { problem: what, hint } = problem;
    return <p role="alert">{t('many.refused', { problem: what, hint })}</p>;
  }
  if (failed !== null) return <p role="alert">{t('many.failed', { why: failed })}</p>;
  const [first] = points;
  const figures = first === undefined ? [] : figuresOf(first.report);
  const figure = figures.find((one) => one.id === id) ?? figures[0];
  if (first === undefined || figure === undefined) return null;
  const selection = usualSelection(first.report.scenario) === 'fault' ? 'fault' : 'last';
  const { isWhole } = figure;
  const about = isWhole ? '' : t(`many.figure.about.${selection}`);
  const notes = listNotes(t, state, figure);
  return (
    <section ref={outcome} className="many__outcome" aria-busy={progress !== null}>
      <label>
        {t('many.figure')}{' '}
        <select className="field" value={figure.id} onChange={({ target }) => setId(target.value)}>
          {figures.map((one) => (
            <option key={one.id} value={one.id}>
              {nameOf(one)}
            </option>
          ))}
        </select>
      </label>{' '}
      {about !== '' && <span>{about}</span>}
      <Picture state={state} figure={figure} />
      <Notes state={state} notes={notes} />
      <Promises points={points} onOpen={(point, row) => void openRun(app, point, row)} />
      <div className="many__saves">
        <Press
          className="button--outlined"
          label={t('many.save')}
          icon={Download}
          iconSize={18}
          onPress={() =>
            void tryExport(() => saveText('runs.csv', BYTE_ORDER_MARK + tableOf(state), 'text/csv'))
          }
        >
          {t('many.save')}
        </Press>
        <ChartButtons
          within={outcome}
          notes={notes}
          {...wordsOf(t, state, nameOf(figure), about)}
        />
      </div>
    </section>
  );
}

/** Returns the title and explanation for an exported chart. */
function wordsOf(t: Words, { over, points }: ManyState, title: string, about: string) {
  const [first] = points;
  const count = first?.report.perRun.length ?? 0;
  return over === null
    ? {
        title: points.length > 1 ? title : `${title}: ${first?.name}`,
        how: `${t('many.chart.dots', { count })} ${about}`.trim(),
      }
    : {
        title: t('many.bands', { figure: `${title}: ${first?.name}`, over: overWords(t, over) }),
        how: null,
      };
}

interface PictureProps {
  readonly state: ManyState;
  readonly figure: Figure;
}

function Picture({ state: { over, points }, figure }: PictureProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const nameOf = useFigureName();
  if (over !== null) {
    return <Bands points={points} over={over} overWords={overWords(t, over)} figure={figure} />;
  }
  // Use one scale for all clusters, so that they can be compared at a glance.
  const values = points.flatMap(({ report }) => report.perRun.map((row) => figure.of(row) ?? 0));
  const most = values.filter(Number.isFinite).reduce((a, b) => Math.max(a, b), 0);
  const [first] = points;
  if (first === undefined) return null;
  return (
    <>
      {points.map((point) => (
        <section key={point.name} className="many__cluster">
          {points.length > 1 && <h3>{point.name}</h3>}
          <DotPlot
            report={point.report}
            figure={figure}
            most={most}
            hasCensored={values.includes(Infinity)}
            onOpen={(row) => void openRun(app, point, row)}
          />
        </section>
      ))}
      <Summary
        lines={
          points.length > 1
            ? points.map(({ name, report }) => ({ name, figure, report }))
            : figuresOf(first.report).map((one) => ({
                name: nameOf(one),
                figure: one,
                report: first.report,
              }))
        }
      />
    </>
  );
}

interface LineProps {
  readonly name: string;
  readonly figure: Figure;
  readonly report: Point['report'];
}

/** Shows all metrics for a single cluster, or the selected metric for several clusters. */
function Summary({ lines }: { readonly lines: readonly LineProps[] }): ReactNode {
  const { t } = useTranslation();
  const hasCensored = lines.some(({ figure, report }) => figure.measure(report).neverRecovered > 0);
  return (
    <table className="many__table">
      <caption>{t('many.table')}</caption>
      <thead>
        <tr>
          <th scope="col">{t('many.what')}</th>
          <StatisticHeaders hasCensored={hasCensored} />
        </tr>
      </thead>
      <tbody>
        {lines.map(({ name, figure, report }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <StatisticCells figure={figure} report={report} hasCensored={hasCensored} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Explains the runs that have no finite value, on the page and in an exported chart. */
function listNotes(t: Words, { points }: ManyState, figure: Figure): readonly string[] {
  const values = points.flatMap(({ report }) => report.perRun.map(figure.of));
  const count = values.filter((value) => value === null).length;
  return [
    ...(values.includes(Infinity) ? [t('many.never.note')] : []),
    ...(count > 0 ? [t('many.survived', { count })] : []),
  ];
}

function Notes({ state, notes }: { readonly state: ManyState; readonly notes: readonly string[] }) {
  const { t } = useTranslation();
  const made = state.points.reduce((sum, { report }) => sum + report.perRun.length, 0);
  const limits = [...new Set(state.limited.map(({ reason }) => GUARD_TEXT[reason]))].join(' or ');
  return (
    <p role="status">
      {state.isStopped && t('many.stopped', { count: made })}{' '}
      {limits !== '' && t('many.limited', { count: state.limited.length, limits })}{' '}
      {notes.join(' ')}
    </p>
  );
}

/**
 * One CSV row per run. With several clusters or sweep values, the first column holds the name or
 * value.
 */
function tableOf({ over, points }: ManyState): string {
  const rows = csvLines(points.flatMap(({ report }) => report.perRun));
  if (points.length === 1 && over === null) return rows.join('\r\n');
  const names = points.flatMap(({ name, value, report }) =>
    report.perRun.map(() =>
      over === null ? name : typeof value === 'number' ? value : JSON.stringify(value),
    ),
  );
  const quoted = [over ?? 'cluster', ...names].map((name) => formatCsvRow([name]));
  return rows.map((row, at) => `${quoted[at]},${row}`).join('\r\n');
}
