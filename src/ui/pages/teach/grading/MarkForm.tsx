/** Accepts a submission, or changes its mark, with a note. Every valid edit is saved at once. */
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { MarkChange, StudentGrade } from '../../../../grading/gradeTypes';
import { isDecision } from '../../../../grading/gradebooks/markChanges';
import { sumPoints } from '../../../../lessons/sumPoints';
import { Button } from '../../../components/Button';
import { TextField } from '../../../components/forms/TextField';
import { showNotice } from '../../../state/stores/noticeStore';
import { getStudentLabel, needsReview } from './GradesTable';

const MAX_NOTE_LENGTH = 1000;

interface Props {
  readonly student: StudentGrade;
  readonly maxTotal: number;
  readonly onChange: (edit: MarkChange | Pick<MarkChange, 'note'>) => void;
  readonly onLeaveNote: () => void;
}

/** Returns undefined for an empty field, and null for an invalid one. */
function parsePoints(text: string, max: number): number | null | undefined {
  if (text.trim() === '') return undefined;
  const points = Number(text.replace(',', '.'));
  return /^[\d.,\s]+$/.test(text) && points <= max ? points : null;
}

export function MarkForm({ student, maxTotal: max, onChange, onLeaveNote }: Props): ReactNode {
  const { t } = useTranslation();
  const form = useRef<HTMLDivElement>(null);
  const { change, status, scoresIfAccepted } = student;
  const { total, isAccepted = false } = change ?? {};
  const [typedNote, setTypedNote] = useState<string | null>(null);
  const note = typedNote ?? change?.note ?? '';
  // An invalid "15" must bring back the earlier mark, and not leave the "1".
  const [typed, setTyped] = useState<{
    readonly text: string;
    readonly before: typeof total;
  } | null>(null);
  const isInvalid = typed !== null && parsePoints(typed.text, max) === null;
  const computed = change ? change.computedTotal : student.total;
  const accepted =
    total ?? (scoresIfAccepted ? sumPoints(scoresIfAccepted.map((one) => one.points)) : computed);
  const typePoints = (text: string): void => {
    const [before, points] = [typed ? typed.before : total, parsePoints(text, max)];
    setTyped({ text, before });
    onChange({ total: points === null ? before : points, note, isAccepted });
  };
  const leavePoints = (): void => {
    if (!isInvalid) return setTyped(null);
    return showNotice({
      key: 'grading.notSaved',
      values: { name: getStudentLabel(t, student), max },
      tone: 'info',
      way: null,
    });
  };
  const decide = (decision: Omit<MarkChange, 'note'>): void => {
    setTyped(null);
    onChange({ ...decision, note });
    // The pressed button disappears.
    form.current?.focus({ preventScroll: true });
  };
  const acceptLabel =
    status === 'missing'
      ? t('grading.excuse')
      : accepted === null
        ? t('grading.leaveUngraded')
        : t('grading.accept', { count: accepted });
  return (
    <div ref={form} className="stack grading__mark" tabIndex={-1}>
      <TextField
        label={t('grading.points', { max })}
        hint={t('grading.computed', { computed: computed ?? '–' })}
        inputMode="decimal"
        autoComplete="off"
        error={isInvalid ? t('grading.invalidPoints', { max }) : null}
        value={typed?.text ?? String(total ?? '')}
        onChange={typePoints}
        onBlur={leavePoints}
      />
      <TextField
        label={t('grading.note')}
        hint={t('grading.noteHelp')}
        multiline
        maxLength={MAX_NOTE_LENGTH}
        value={note}
        onChange={(text) => {
          setTypedNote(text);
          onChange({ note: text });
        }}
        onBlur={() => {
          setTypedNote(null);
          onLeaveNote();
        }}
      />
      <div className="row">
        {(needsReview(student) || (status === 'missing' && !isAccepted)) && (
          <Button
            variant="outlined"
            onPress={() => decide({ total, isAccepted: isAccepted || total === undefined })}
          >
            {acceptLabel}
          </Button>
        )}
        {isDecision(change) && (
          <Button variant="outlined" onPress={() => decide({ isAccepted: false })}>
            {t('grading.revert')}
          </Button>
        )}
      </div>
      <p className="note">{t('grading.autosaved')}</p>
    </div>
  );
}
