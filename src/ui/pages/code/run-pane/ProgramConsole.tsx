/** The output of the program around the playhead. Each line seeks to its event. */
import type { ReactNode } from 'react';
import { useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { translateApiNames } from '../../../../lib/programs/programApiNames';
import { getProgramOutput } from '../../../../session/programEventDetails';
import type { RunView } from '../../../../session/types';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { useTimeSlicedScan } from '../../../lib/useTimeSlicedScan';
import { useDraftLanguage } from '../drafts/useDraftLanguage';
import { useTimeFormatter } from '../../../../i18n/initTranslations';

const LINES_BEFORE = 100;
const LINES_AFTER = 50;
/** Bounds the memory for a program that logs on every event of a long run. */
const MAX_LINES = 100_000;

interface OutputLine {
  readonly event: number;
  readonly node: string;
  readonly text: string;
}

/** Output is not part of the trace, so it is collected by replaying each event once. */
function createOutputScanner(run: RunView) {
  const lines: OutputLine[] = [];
  let event = 0;
  const scan = (hasTime: () => boolean): boolean => {
    if (run.algorithm.program === undefined) return true;
    for (; event < run.trace.length && lines.length < MAX_LINES; event++) {
      if (!hasTime()) return false;
      for (const text of getProgramOutput(run, event))
        lines.push({ event, node: run.step(event).node ?? '', text });
    }
    return true;
  };
  return { lines, scan };
}

export function ProgramConsole(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls } = useApp();
  const language = useDraftLanguage();
  useSessionTick();
  const { revision, playhead } = session;
  const scanner = useMemo(() => {
    void revision;
    return createOutputScanner(session);
  }, [session, revision]);
  useTimeSlicedScan(scanner);
  const { lines } = scanner;
  const passed = lines.findLastIndex(({ event }) => event < playhead.event) + 1;
  const first = Math.max(0, passed - LINES_BEFORE);
  const latest = useRef<HTMLLIElement>(null);
  useEffect(() => {
    latest.current?.scrollIntoView({ block: 'nearest' });
  }, [passed]);
  if (lines.length === 0)
    return <p className="editor__hint">{translateApiNames(t('editor.console.empty'), language)}</p>;
  return (
    <>
      {first > 0 && <p className="editor__hint">{t('editor.console.earlier', { count: first })}</p>}
      <ol className="editor__output" translate="no">
        {lines.slice(first, passed + LINES_AFTER).map(({ event, node, text }, offset) => (
          <li key={first + offset} ref={first + offset === passed - 1 ? latest : null}>
            <button
              type="button"
              aria-current={event === playhead.event - 1}
              data-future={event >= playhead.event}
              onClick={() => controls.seekEvent(event + 1)}
            >
              <span>{times.instant(session.trace.timeUs(event))}</span>{' '}
              <span className="editor__node">{node}</span> <span>{text}</span>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
