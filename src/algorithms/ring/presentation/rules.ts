/** The rule table of each ring election. */
export { changRobertsRules, passiveRules } from './rules/changRoberts';
export { highestIdRules } from './rules/highestId';
export { hirschbergSinclairRules } from './rules/hirschbergSinclair';
export { listRules } from './rules/list';
export { petersonRules } from './rules/peterson';
