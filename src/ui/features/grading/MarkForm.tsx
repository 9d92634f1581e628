/** Accepts a submission, or changes its mark, with a note. */
import type { ReactNode } from 'react';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { MarkChange, StudentGrade } from '../../../lessons/homework/gradeTypes';
import { sumPoints } from '../../../lessons/sumPoints';
import { Button } from '../../components/Button';
import { TextField } from '../../components/TextField';

const MAX_NOTE_LENGTH = 1000;

interface Props {
  readonly student: StudentGrade;
  readonly maxTotal: number;
  readonly onChange: (change: MarkChange | null) => void;
}

export function MarkForm({ student, maxTotal, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const { change, status, flags, scoresIfAccepted } = student;
  const [typed, setTyped] = useState<{ readonly points?: string; readonly note?: string }>({});
  const [isInvalid, setInvalid] = useState(false);
  const [current, savedNote] = [String(student.total ?? ''), change?.note ?? ''];
  const { points = current, note = savedNote } = typed;
  const isEdited = points !== current || note !== savedNote;
  const computed = change ? change.computedTotal : student.total;
  const accepted = scoresIfAccepted
    ? sumPoints(scoresIfAccepted.map((one) => one.points))
    : computed;
  const decide = (decision: Pick<MarkChange, 'total'> | null): void => {
    onChange(decision && { ...decision, note: note.trim() });
    setTyped({});
    setInvalid(false);
  };
  const parse = (text: string): Pick<MarkChange, 'total'> | null => {
    const total = text.trim() === '' ? null : Number(text.replace(',', '.'));
    // A note alone must not keep the mark from following a corrected test.
    if (total === accepted) return {};
    return total !== null && /^[\d.,\s]+$/.test(text) && total <= maxTotal ? { total } : null;
  };
  const save = (): void => (parse(points) ? decide(parse(points)) : setInvalid(true));
  // The form closes when the lecturer opens a run or another student.
  const saveOnLeaving = useEffectEvent(() => {
    const decision = parse(points) ?? (typed.note === undefined ? null : parse(current));
    if (isEdited && decision !== null) decide(decision);
  });
  useEffect(() => {
    const leave = (): void => saveOnLeaving();
    window.addEventListener('pagehide', leave);
    return () => {
      window.removeEventListener('pagehide', leave);
      leave();
    };
  }, []);
  const isAcceptable = status === 'missing' || (flags.length > 0 && accepted !== null);
  const acceptLabel =
    accepted === null ? t('grading.excuse') : t('grading.accept', { count: accepted });
  return (
    <form
      className="stack grading__mark"
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <TextField
        label={t('grading.points', { max: maxTotal })}
        inputMode="decimal"
        autoComplete="off"
        error={isInvalid ? t('grading.invalidPoints', { max: maxTotal }) : null}
        value={points}
        onChange={(text) => setTyped({ ...typed, points: text })}
      />
      <TextField
        label={t('grading.note')}
        hint={t('grading.noteHelp')}
        multiline
        maxLength={MAX_NOTE_LENGTH}
        value={note}
        onChange={(text) => setTyped({ ...typed, note: text })}
      />
      <div className="row">
        <Button submits variant="primary">
          {t('grading.save')}
        </Button>
        {(change !== undefined || isAcceptable) && (
          <Button variant="outlined" onPress={() => decide(change ? null : {})}>
            {change ? t('grading.revert') : acceptLabel}
          </Button>
        )}
      </div>
      <p role="status" className="note">
        {isEdited
          ? t('grading.notSaved')
          : change && t('grading.saved', { computed: computed ?? '–' })}
      </p>
    </form>
  );
}
