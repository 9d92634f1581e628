/** The controls that the worksheet dialog and the question bank dialog share. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { worksheetTexts } from '../../../../i18n/en/teach/worksheet';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { Problem } from '../../../../scenario/types';
import { TextField } from '../../../components/forms/TextField';
import { ProgressBar } from '../../../components/ProgressBar';
import { formatProblem, formatProblems } from '../../../lib/labels/formatProblems';
import type { ExamBuild } from './useExamBuild';
import './worksheetDialog.css';

registerUiTranslations(worksheetTexts);

/** More warnings than this start collapsed, to leave room for the preview. */
const MAX_OPEN_WARNINGS = 2;

export function parseCount(text: string, max: number): number | null {
  const count = Number(text);
  return Number.isInteger(count) && count >= 1 && count <= max ? count : null;
}

export function ProblemList({ problems }: { readonly problems: readonly Problem[] }): ReactNode {
  return <p role="alert">{formatProblems(problems.slice(0, 3))}</p>;
}

interface CountFieldProps {
  readonly label: string;
  readonly text: string;
  readonly max: number;
  readonly onChange: (text: string) => void;
}

export function CountField({ label, text, max, onChange }: CountFieldProps): ReactNode {
  const { t } = useTranslation();
  return (
    <TextField
      label={label}
      layout="cells"
      className="exam-dialog__count"
      inputMode="numeric"
      autoFocus
      error={parseCount(text, max) === null ? t('worksheet.invalidCount', { max }) : null}
      value={text}
      onFocus={({ target }) => target.select()}
      onChange={onChange}
    />
  );
}

interface BuildStatusProps<T> extends ExamBuild<T> {
  readonly describe: (value: T) => string;
  /** Shown before the result's own warnings. */
  readonly notes?: readonly Problem[];
}

export function BuildStatus<T>(props: BuildStatusProps<T>): ReactNode {
  const { t } = useTranslation();
  const { progress, result, describe, notes = [] } = props;
  const warnings = result?.ok ? [...notes.map(formatProblem), ...result.warnings] : [];
  return (
    <div>
      <div className="row row--loose">
        <p role="status">
          {progress !== null && t('worksheet.building')}
          {result?.ok && describe(result.value)}
        </p>
        {progress !== null && <ProgressBar label={t('worksheet.building')} value={progress} />}
      </div>
      {result?.ok === false && <p role="alert">{result.reason}</p>}
      {warnings.length > 0 && (
        <details className="disclosure" open={warnings.length <= MAX_OPEN_WARNINGS}>
          <summary>{t('worksheet.warnings', { count: warnings.length })}</summary>
          <ul className="bullets">
            {warnings.map((warning) => (
              <li key={warning}>{warning}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
