/** A program's error, with buttons that go to its line and its event. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findWebAssemblyProblem } from '../../../../lib/programs/interpreterErrors';
import { formatProgramError } from '../../../../lib/programs/programError';
import { Button } from '../../../components/Button';
import { TextWithCode } from '../../../components/TextWithCode';
import { useApp } from '../../../state/context/appContext';
import { runAndShowDraft } from '../actions/runDraft';
import type { RunError } from '../actions/runDraft';
import { useTimeFormatter } from '../../../../i18n/initTranslations';

interface Props {
  readonly error: RunError;
  readonly onGoToLine: (line: number, column?: number) => void;
}

export function ErrorReport({ error, onGoToLine }: Props): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const app = useApp();
  const { line, column, event, atMs = 0, hint, logs = [] } = error;
  const renderButton = (label: string, onPress: () => void): ReactNode => (
    <Button variant="outlined" onPress={onPress}>
      {label}
    </Button>
  );
  const canRetry = error.kind === undefined && findWebAssemblyProblem() === null;
  // The run ends just before the event that failed.
  const us = Math.round(atMs * 1000);
  const time = times.instant(us);
  return (
    <div className="editor__error" tabIndex={0} data-scrolls>
      <p>
        <strong>
          <TextWithCode text={formatProgramError({ ...error, kind: 'exception' })} />
        </strong>{' '}
        <TextWithCode text={hint} />
      </p>
      {logs.length > 0 && <pre translate="no">{logs.join('\n')}</pre>}
      {canRetry && renderButton(t('editor.retry'), () => void runAndShowDraft(app))}
      {line !== undefined &&
        renderButton(t('editor.goToLine', { line }), () => onGoToLine(line, column))}
      {event !== undefined &&
        renderButton(t('editor.goToEvent', { time }), () => app.controls.seekUs(us))}
    </div>
  );
}
