/** The story that `course/story` has replaced. It is unlisted, and stays for the lecture and the CLI. */

export const FORMER_STORY = 'course/ten-minutes';
export const STORY_ID = 'course/story';

/** Links and stored places of the former story lead to the new one. */
export const toCurrentLessonId = (id: string): string => (id === FORMER_STORY ? STORY_ID : id);
export const toCurrentUrl = (url: string): string => url.replace(FORMER_STORY, STORY_ID);

/** Having finished either story counts for both, so achievements keep the released ID. */
export const toAchievementId = (id: string): string => (id === STORY_ID ? FORMER_STORY : id);
