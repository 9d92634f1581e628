/** The buttons that print a lesson, export it as a question bank, and grade its submissions. */
import { ClipboardCheck, FileOutput, Printer } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { instructorTexts } from '../../../../i18n/en/teach/instructor';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import type { LoadedLesson } from '../../../../lessons';
import { Button } from '../../../components/Button';
import { runExportAndReportErrors } from '../../../state/actions/runExportAndReportErrors';
import { openGradingPage } from '../../../state/actions/openGradingPage';
import type { App } from '../../../state/context/appContext';
import { useApp } from '../../../state/context/appContext';
import { openQuizExport, openWorksheetDialog } from '../../../state/actions/worksheetLauncher';

registerUiTranslations(instructorTexts);

interface HomeworkAction {
  readonly key: string;
  readonly icon: LucideIcon;
  readonly open: (lesson: LoadedLesson, app: App) => void | Promise<void>;
}

const ACTIONS: readonly HomeworkAction[] = [
  { key: 'instructor.print', icon: Printer, open: ({ lesson }) => openWorksheetDialog(lesson) },
  { key: 'instructor.export', icon: FileOutput, open: ({ lesson }) => openQuizExport(lesson) },
  {
    key: 'instructor.grade',
    icon: ClipboardCheck,
    open: (lesson, app) => openGradingPage(app, { lesson }),
  },
];

interface Props {
  /** Returns null if the lesson has problems, which the caller shows. */
  readonly load: () => Promise<LoadedLesson | null>;
  /** Says why the buttons are disabled, or is null. */
  readonly reason: string | null;
  readonly isCompact: boolean;
}

export function HomeworkActions({ load, reason, isCompact }: Props): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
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
          if (lesson !== null) await open(lesson, app);
        })
      }
    >
      {t(isCompact ? `${key}Short` : key)}
    </Button>
  ));
}
