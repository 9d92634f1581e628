/** The draft's warnings, each with a button that goes to its line. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { formatProgramWarning, mergeWarnings } from '../../../../lib/programs/programWarnings';
import type { ProgramWarning } from '../../../../lib/programs/programWarnings';
import { Button } from '../../../components/Button';
import { useApp } from '../../../state/context/appContext';
import { syntaxStore } from './CodeEditor';
import { testRunStore } from '../actions/testRunStore';
import { TextWithCode } from '../../../components/TextWithCode';

/** Combines the warnings from the source, the cluster's run and the tests. `isStale` means that lines may have moved. */
export function useWarnings(source: string): {
  warnings: readonly ProgramWarning[];
  isStale: boolean;
} {
  const { algorithm } = useApp().session;
  const syntax = useStore(syntaxStore);
  const { run } = useStore(testRunStore);
  const isRunning = algorithm.program === source;
  const isStale = !isRunning && syntax.source !== source;
  const results = run?.draft.source === source ? run.results : [];
  const warnings = mergeWarnings([
    // A program that runs has been checked already.
    ...(isRunning ? (algorithm.programWarnings?.all ?? []) : syntax.warnings),
    ...results.flatMap((result) => (typeof result === 'string' ? [] : (result.warnings ?? []))),
  ]);
  return { warnings, isStale };
}

interface Props {
  readonly warnings: readonly ProgramWarning[];
  readonly onGoToLine: (line: number) => void;
}

export function WarningList({ warnings, onGoToLine }: Props): ReactNode {
  const { t } = useTranslation();
  if (warnings.length === 0) return null;
  return (
    <ul className="editor__warning editor__warnings" tabIndex={0} data-scrolls>
      {warnings.map((warning) => {
        const { kind, line } = warning;
        const label = t('editor.goToLine', { line });
        return (
          <li key={`${kind} ${line}`}>
            <p>
              <TextWithCode text={formatProgramWarning(warning)} />
            </p>
            {line !== undefined && (
              <Button variant="outlined" onPress={() => onGoToLine(line)}>
                {label}
              </Button>
            )}
          </li>
        );
      })}
    </ul>
  );
}
