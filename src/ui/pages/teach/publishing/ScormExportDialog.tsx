/** Exports an activity as a SCORM package. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Activity } from '../../../../assignments/activity';
import { getActivityDocument, toLessonActivity } from '../../../../assignments/activity';
import { getStarterLanguage } from '../../../../assignments/assignmentLanguages';
import { scormTexts } from '../../../../i18n/en/teach/scorm';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import {
  LOW_STAKES_WARNING,
  buildScormPackage,
  describePackageSize,
  estimatePackageBytes,
} from '../../../../grading/scorm/buildScormPackage';
import { Button } from '../../../components/Button';
import { Checkbox } from '../../../components/forms/Checkbox';
import { isSingleFileBuild } from '../../../lib/detectHosting';
import { downloadBlob, toFileName } from '../../../lib/download';
import { scormRequestStore } from '../../../state/actions/openScormExport';
import { ActivityPicker } from '../grading/ActivityPicker';
import { fetchSiteFile } from '../../../lib/siteFiles';

registerUiTranslations(scormTexts);

/** Returns null unless the activity is an assignment that leaves the language open and has a JavaScript starter. */
function omitPython(activity: Activity | null): Activity | null {
  if (activity?.kind !== 'assignment') return null;
  const { pythonStarter: _starter, ...assignment } = activity.assignment;
  if (assignment.language !== undefined || getStarterLanguage(assignment) === 'python') return null;
  return { ...activity, assignment: { ...assignment, language: 'javascript' } };
}

function PackageSize({ activity }: { readonly activity: Activity }): ReactNode {
  const { t } = useTranslation();
  const [text, setText] = useState('');
  useEffect(() => {
    let isCurrent = true;
    void estimatePackageBytes(activity, fetchSiteFile)
      .then(describePackageSize, ({ message }: Error) => t('scorm.noSize', { why: message }))
      .then((size) => isCurrent && setText(size));
    return () => void (isCurrent = false);
  }, [activity, t]);
  return <p aria-live="polite">{text}</p>;
}

export function ScormExportDialog(): ReactNode {
  const { t } = useTranslation();
  const requested = scormRequestStore.getState();
  const [picked, setPicked] = useState(requested && toLessonActivity(requested));
  const [allowsPython, setAllowsPython] = useState(true);
  const withoutPython = useMemo(() => omitPython(picked), [picked]);
  const activity = allowsPython ? picked : (withoutPython ?? picked);
  const [allowsResubmission, setAllowsResubmission] = useState(false);
  /** Null while the package is being built. */
  const [status, setStatus] = useState<string | null>('');
  useEffect(() => scormRequestStore.setState(null, true), []);
  if (isSingleFileBuild) return <p>{t('scorm.singleFile')}</p>;
  const save = async (chosen: Activity): Promise<void> => {
    setStatus(null);
    try {
      const zip = await buildScormPackage(chosen, allowsResubmission, fetchSiteFile);
      const name = `${toFileName(getActivityDocument(chosen).title)}-scorm.zip`;
      downloadBlob(name, new Blob([zip], { type: 'application/zip' }));
      setStatus(t('scorm.saved', { name }));
    } catch (error) {
      setStatus(t('scorm.failed', { why: (error as Error).message }));
    }
  };
  return (
    <div className="stack stack--loose">
      <p>{t('scorm.intro')}</p>
      <ActivityPicker activity={picked} onChoose={setPicked} />
      {activity && <p className="note">{t(`scorm.scoring.${activity.kind}`)}</p>}
      <Checkbox
        label={t('scorm.resubmit')}
        checked={allowsResubmission}
        onChange={setAllowsResubmission}
      />
      {withoutPython && (
        <Checkbox label={t('scorm.python')} checked={allowsPython} onChange={setAllowsPython} />
      )}
      {activity && <PackageSize activity={activity} />}
      <p className="callout">{LOW_STAKES_WARNING}</p>
      <p className="note">
        {t('scorm.upload')} {!allowsResubmission && t('scorm.oneAttempt')}
      </p>
      <div className="row">
        <Button
          variant="primary"
          icon={Download}
          disabledReason={
            activity === null
              ? t('scorm.needsActivity')
              : status === null
                ? t('scorm.building')
                : null
          }
          onPress={() => void save(activity!)}
        >
          {t('scorm.download')}
        </Button>
        <p role="status">{status ?? t('scorm.building')}</p>
      </div>
    </div>
  );
}
