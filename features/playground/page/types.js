// The data that passes between the page, the engine (features/playground/engine/calls.cpp) and the browser's storage.
/** @import {Lab} from '../../web/stage/page/view/lab_details.js' */

/**
 * What the page does to a cluster: milliseconds since its start, the kind, and a value.
 * - terminal: the number of the terminal that gets the keys and sizes from now on; at first 0
 * - keys: the text that was typed
 * - size: [columns, rows] of the terminal
 * - edited: the text that the editor returns; null leaves the file as it is
 * - file: [name, text] of a file for the work directory
 * - request: [id, route with query]
 * @typedef {[number, 'terminal' | 'keys' | 'size' | 'edited' | 'file' | 'request', unknown]} WorkEvent
 */

/**
 * @typedef {object} EditRequest
 * @property {string} program
 * @property {string} name
 * @property {string} text
 * @property {number} [terminal]
 */

/**
 * @typedef {object} LabAdditions
 * @property {string} [solution] as a script
 * @property {string} [transcript] of the solution; the page adds it
 * @property {boolean} [hasPlay] it asks for a prediction
 * @property {boolean} [sawPlay]
 * @property {string} [story] what the play has shown
 * @typedef {Lab & LabAdditions} LabNews
 */

/**
 * The answer to the call "run".
 * @typedef {object} News
 * @property {Record<number, string>} [screens] what each terminal has printed, in base64
 * @property {string} printed in place of `screens`, from a build with one terminal
 * @property {{id: number, text?: string, problem?: string}[]} answers
 * @property {number} lastStep of the picture
 * @property {number} date of the cluster, in milliseconds since 1970
 * @property {string} fingerprint the same events give the same one
 * @property {EditRequest} [edit]
 * @property {LabNews} [lab]
 * @property {Diagnosis | null} [diagnosis] null when the last one no longer applies
 */

/**
 * @typedef {object} Archive
 * @property {string} name
 * @property {string} bytes in base64
 */

/**
 * Which cluster to open: the free one, that of a lab, or that of a task of the exam.
 * @typedef {object} WorkChoice
 * @property {string} key in the storage
 * @property {string} lab "" for the free cluster
 * @property {number} seed
 * @property {number} task from 1; 0 outside an exam
 */

/**
 * @typedef {object} WorkState
 * @property {number} format
 * @property {string} engine the digest of the build that has saved it
 * @property {string} owner the tab that may save it
 * @property {string} title
 * @property {number} until the cluster's time, like that of an event
 * @property {string} fingerprint at that time
 * @property {number} savedAt milliseconds since 1970
 * @property {number} seconds that the learner has spent
 * @property {number} [workedAt] when the learner last entered a line, saved a file or answered; like `savedAt`
 * @property {object} [past] the learner's record of the lab when this attempt began
 * @property {string} [draft] what the open editor holds
 * @property {string} [manifests] what was last written under "Paste manifests"
 * @property {boolean} [isPaused] the learner has paused the clock
 * @typedef {WorkChoice & WorkState} WorkHead
 */

/**
 * @typedef {object} LabEntry
 * @property {string} id
 * @property {string} title
 * @property {string} level
 * @property {number} minutes
 * @property {string} text of its task, debrief and solution, for the search
 * @property {boolean} isOwn it comes from an archive
 * @property {string} obstacle why it cannot run here, or ""
 * @property {boolean} isSolved in any attempt
 * @property {number} [best] percent
 */

/**
 * @typedef {object} Objective
 * @property {string} domain
 * @property {string} domainTitle
 * @property {number} weight of the domain, in percent
 * @property {string} key
 * @property {string} title
 * @property {string} note what of it cannot be practiced here
 * @property {string[]} labs
 * @property {number} [questions]
 * @property {number} [right] of those, by the latest answer
 */

/**
 * The answer to the call "course".
 * @typedef {{track: string, title: string, objectives: Objective[]}} CourseExam
 * @typedef {object} Course
 * @property {CourseExam[]} exams
 * @property {LabEntry[]} labs
 * @property {Record<string, string>} broken
 */

/**
 * @typedef {object} QuizQuestion
 * @property {string} key
 * @property {string} ask
 * @property {{text: string, why: string, is_right: boolean}[]} choices
 * @property {string} source
 * @property {string} scenario "" if it has none
 */

/**
 * The member "exam" of the note "quiz" (features/labs/quiz/mock_exam.hpp).
 * @typedef {object} MockExam
 * @property {string} track
 * @property {number} started seconds since 1970
 * @property {number} ends
 * @property {{question: QuizQuestion, answer: string}[]} questions
 * @property {number} page
 */

/**
 * @typedef {object} RootCause
 * @property {string} rule
 * @property {string} cause
 * @property {string[]} chain
 * @property {{kind: string, name: string, field: string, line?: number}[]} fields
 * @property {string} remedy
 * @property {boolean} warning
 */

/**
 * Of the file that the request /diagnose?file=NAME has named. Without a name, that request ends the diagnosis.
 * @typedef {{kind: string, name: string, state: string, ready: boolean, causes: RootCause[]}} DiagnosedObject
 * @typedef {object} Diagnosis
 * @property {string} [problem] in place of all other members
 * @property {string} [text] of the file
 * @property {DiagnosedObject[]} [objects]
 * @property {boolean} [isReady]
 * @property {boolean} [isRejected] the file cannot be read, or the API server rejects an object
 * @property {boolean} [needsRecreation] it rejects an update, but would accept the object as a new one
 */

/**
 * An entry of the site's list of scenarios. The text names no other file.
 * @typedef {{name: string, topic: string, question: string, text: string}} ScenarioEntry
 */

/**
 * The result of a scenario that the user has written.
 * @typedef {object} Trial
 * @property {{line: number, text: string, isError: boolean}[]} marks the linter's findings, and the steps that failed
 * @property {string} [html] the report, unless the linter has found an error
 * @property {string} [note]
 */

/**
 * The answer to the call "planExam", and what the page adds.
 * @typedef {object} Exam
 * @property {string} track
 * @property {string} title
 * @property {number} passPercent
 * @property {number} seed
 * @property {number} minutes
 * @property {{id: string, seed: number, domain: string, points: number, weight: number, docs?: string,
 *   isFlagged?: boolean}[]} tasks
 * @property {number} started milliseconds since 1970
 */

/**
 * Entries of the notes "pastExams" and "reviews" (features/labs/learner/whole_record.hpp).
 * @typedef {{id: string, finished: string, seed: number, percent: number}} PastExam
 * @typedef {{exam: PastExam, result: string}} Review
 */

/**
 * The answer to the call "standing". The first row of a table has its headings.
 * @typedef {object} Standing
 * @property {string} track
 * @property {string} title
 * @property {number} passPercent
 * @property {string[][]} domains
 * @property {string[][]} exams the last of `pastExams`
 * @property {PastExam[]} pastExams
 * @property {string} nextLab "" for an exam of questions
 * @property {string} nextDomain
 * @property {string} advice lines; "" if there is nothing to practice
 * @property {string} caveat
 */

/**
 * What a part of the page gets, to draw itself.
 * @typedef {object} Place
 * @property {HTMLElement} root
 * @property {HTMLElement} tools its part of the bar at the top
 * @property {URLSearchParams} link
 * @property {AbortSignal} left aborted when the user goes elsewhere
 * @property {Record<string, (argument: string) => unknown>} actions for the buttons with data-do
 */

export {};
