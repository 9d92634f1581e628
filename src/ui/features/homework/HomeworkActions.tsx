/** The buttons that print a lesson, export it as a question bank, and grade its submissions. */
import { ClipboardCheck, FileOutput, Printer } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { instructorTexts } from '../../../i18n/en/instructor';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import type { LoadedLesson } from '../../../lessons';
import { Button } from '../../components/Button';
import { runExportAndReportErrors } from '../../state/actions/runExportAndReportErrors';
import { pageStore } from '../../state/stores/globalUiStore';
import { openQuizExport, openWorksheetDialog } from '../worksheet/worksheetLauncher';

registerUiTranslations(instructorTexts);

export async function openGrading(loaded: LoadedLesson, id: string): Promise<void> {
  const { setLessonToGrade } = await import('../grading/gradingStore');
  setLessonToGrade({ id, title: loaded.lesson.title, load: async () => loaded }, true);
  pageStore.setState({ dialog: 'answers' });
}

interface HomeworkAction {
  readonly key: string;
  readonly icon: LucideIcon;
  readonly open: (lesson: LoadedLesson, id: string) => void | Promise<void>;
}

const ACTIONS: readonly HomeworkAction[] = [
  { key: 'instructor.print', icon: Printer, open: ({ lesson }) => openWorksheetDialog(lesson) },
  { key: 'instructor.export', icon: FileOutput, open: ({ lesson }) => openQuizExport(lesson) },
  { key: 'instructor.grade', icon: ClipboardCheck, open: openGrading },
];

interface Props {
  /** Identifies the lesson in the grading dialog. */
  readonly id: string;
  /** Returns null if the lesson has problems, which the caller shows. */
  readonly load: () => Promise<LoadedLesson | null>;
  /** Says why the buttons are disabled, or is null. */
  readonly reason: string | null;
  readonly isCompact: boolean;
}

export function HomeworkActions({ id, load, reason, isCompact }: Props): ReactNode {
  const { t } = useTranslation();
  return ACTIONS.map(({ key, icon, open }) => (
    <Button
      key={key}
      variant="outlined"
      label={t(key)}
      icon={icon}
      disabledReason={reason}
      onPress={() =>
        void runExportAndReportErrors(async () => {
          const lesson = await load();
          if (lesson !== null) await open(lesson, id);
        })
      }
    >
      {t(isCompact ? `${key}Short` : key)}
    </Button>
  ));
}
