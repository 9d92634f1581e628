/** The declarations of all stored work, by the start of their keys. A new key of work does not compile until it is listed here. */
import { browserDraftStorage } from '../../features/lesson-editor/drafts/browserDraftStorage';
import { recordedVariants } from '../../features/lesson-editor/drafts/storedVariants';
import type { BackupRule, ValueDeclaration } from '../../lib/backupRule';
import type { WorkKey } from '../../lib/browserStorage';
import { gradedVersionsStore } from '../../pages/teach/grading/gradedVersions';
import type { GradingItemName } from '../../pages/teach/grading/gradingStorage';
import { GRADING_DECLARATIONS } from '../../pages/teach/grading/gradingStorage';
import { storedMarks } from '../../pages/teach/grading/storedMarks';
import { scenarioStorage } from '../../state/drafts/scenarioStorage';
import { storedPrograms } from '../../state/programs/storedPrograms';
import { resultsStore } from '../../state/review/questionResults';
import { ownHomeworkStore } from '../../state/stores/ownHomework';
import { storedHomework } from '../../state/stores/storedHomework';

type Name<Key> = Key extends `${infer Start}.${string}` ? Start : Key;

export type WorkDeclaration = ValueDeclaration<unknown> & { readonly backup: BackupRule<unknown> };

/** For the stores that have no rule of their own yet. */
const inline = (
  kind: BackupRule<unknown>['kind'],
  name?: (id: string) => string,
): WorkDeclaration => ({
  parse: (stored) => stored,
  backup: {
    kind,
    ...(name && { name: (_, id) => name(id) }),
    combine: (own, offered, choose) => {
      const side = choose({
        label: '',
        own: JSON.stringify(own),
        offered: JSON.stringify(offered),
      });
      return { value: { own, offered }[side] };
    },
  },
});

const DECLARATIONS: Record<Name<WorkKey> | GradingItemName, object> = {
  scenario: scenarioStorage.family.declaration,
  lesson: browserDraftStorage.family.declaration,
  variants: recordedVariants.declaration,
  ownHomework: ownHomeworkStore.declaration,
  homework: storedHomework.declaration,

  program: storedPrograms.declaration,

  gradedVersions: gradedVersionsStore.declaration,
  marks: storedMarks.declaration,
  ...GRADING_DECLARATIONS,

  lessons: inline('progress'),
  practice: inline('progress'),
  results: { ...resultsStore.declaration, backup: { kind: 'progress' } },
  test: inline('progress'),
  completed: inline('progress'),
  passed: inline('progress'),
  latestActivity: inline('progress'),
};

/** Returns null for what is not work, such as this device's settings. */
export function findDeclaration(key: string): WorkDeclaration | null {
  const name = key.split('.', 1)[0] as keyof typeof DECLARATIONS;
  return Object.hasOwn(DECLARATIONS, name) ? (DECLARATIONS[name] as WorkDeclaration) : null;
}
