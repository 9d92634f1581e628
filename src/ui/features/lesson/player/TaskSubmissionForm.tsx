/**
 * Lets a learner submit a task as a share link that contains the whole run and, optionally, their
 * name.
 */
import { Check, Copy } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { copyFieldToClipboard } from '../../../lib/clipboard';
import { getShareUrl } from '../../../lib/shareUrl';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import { loadLinkCodec } from '../../../state/persistence/openRuns';
import { CURRENT_REVISION } from '../../../../scenario/versions/formerReleases';
import { Button } from '../../../components/Button';
import { TextField } from '../../../components/forms/TextField';
import type { CopyFieldElement } from '../../../components/forms/CopyField';
import { CopyField } from '../../../components/forms/CopyField';
import { taskSubmissionTexts } from '../../../../i18n/en/learn/taskSubmission';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { createStoredText } from '../../../lib/storedStore';
import { isTaskSolvedByRun } from '../control/sceneProgress';
import { SubmissionReach } from '../../share/LinkReach';

registerUiTranslations(taskSubmissionTexts);

/** The longest name that a share link accepts. */
const NAME_CHARACTERS_MAX = 80;

/**
 * The name typed during this visit. The stored name is only suggested, because it may belong to
 * someone else who used this browser.
 */
let typedName = '';
const nameStore = createStoredText('name', 'browser');

/**
 * The link encoder is preloaded, because some browsers only allow copying directly after a click. If
 * that fails, the button stays disabled, and the next lesson scene tries again.
 */
const preloadCodec = () => loadLinkCodec().catch(() => null);

interface Props {
  /** The title of the lesson scene that contains the task. */
  readonly task: string;
  readonly lesson: string;
}

export function TaskSubmission({ task, lesson }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const id = useId();
  useSessionTick();
  const field = useRef<CopyFieldElement>(null);
  const encode = useAsyncValue(preloadCodec)?.encodeShareLink ?? null;
  const [name, setName] = useState(typedName);
  const [storedName] = useState(() => (typedName === '' && nameStore.read()) || '');
  /** Result of the last copy attempt, shown only while the answer is unchanged. */
  const [last, setLast] = useState({ of: '', did: '' });
  const { revision, playhead } = app.session;
  const now = `${revision} ${playhead.event} ${name}`;
  const did = last.of === now ? last.did : '';
  const copy = async (): Promise<void> => {
    const { scenario, ...content } = app.runAccess.content();
    const { view: _, ...run } = scenario;
    const by = name.trim();
    const answer = { task, lesson, ...(by !== '' && { by }), revision: CURRENT_REVISION };
    const link = encode?.({ ...content, scenario: run, answer });
    if (link === undefined || field.current === null) return;
    if (link.ok) {
      field.current.value = getShareUrl(link.value);
      setLast({ of: now, did: (await copyFieldToClipboard(field.current)) ? 'copied' : 'refused' });
    } else {
      const [problem] = link.problems;
      setLast({ of: now, did: `${problem?.problem} ${problem?.hint}` });
    }
  };
  const isCopyBlocked = did === 'refused';
  return (
    <section className="stack divided lesson__answer" aria-label={t('answer.copy')}>
      <div className="row">
        <TextField
          label={t('answer.name')}
          dir="auto"
          autoComplete="name"
          {...(storedName !== '' && { list: `${id}-stored` })}
          maxLength={NAME_CHARACTERS_MAX}
          value={name}
          onChange={(text) => {
            const typed = text.replace(/\p{Cc}/gu, ' ');
            setName(typed);
            typedName = typed;
            nameStore.save(typed);
          }}
        />
        <datalist id={`${id}-stored`}>
          <option value={storedName} />
        </datalist>
        <Button
          variant="outlined"
          label={t('answer.copy')}
          icon={did === 'copied' ? Check : Copy}
          disabledReason={encode === null ? t('panel.loading') : null}
          onPress={() => void copy()}
        >
          {t(did === 'copied' ? 'answer.copied' : 'answer.copy')}
        </Button>
      </div>
      <p className="note" role="status">
        {isCopyBlocked
          ? t('answer.byHand')
          : did !== '' && did !== 'copied'
            ? did
            : t(isTaskSolvedByRun(app) ? 'answer.solved' : 'answer.unsolved')}
      </p>
      <CopyField ref={field} label={t('answer.link')} isHidden={!isCopyBlocked} />
      {(did === 'copied' || isCopyBlocked) && <SubmissionReach />}
    </section>
  );
}
