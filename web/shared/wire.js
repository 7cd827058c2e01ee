// The names and shapes of what travels between pages and server, as the contract (PROTOCOL.md) writes them.
// Nothing here acts: the socket moves these messages, the store folds them into a state, and the pages show it.

export const SUBPROTOCOL = 'sawt.1';

// From the page.
export const HELLO = 'hello';
export const CAST = 'cast';
export const ACT = 'act';
export const ADDRESS = 'address';
export const WORKING = 'working';
export const BOARD = 'board';
export const ARRIVALS = 'arrivals'; // also the name of its answer
export const PING = 'ping';
export const REST = 'rest';
export const FOLLOW = 'follow';
export const DRAFTS = 'drafts';
export const ASK = 'ask';
export const UPVOTE = 'upvote';

// From the server.
export const KEY = 'key';
export const WELCOME = 'welcome';
export const COLLECT = 'collect';
export const RECEIPT = 'receipt';
export const REFUSED = 'refused';
export const CHANGE = 'change';
export const TALLY = 'tally';
export const ROOM = 'room';
export const PLAN = 'plan';
export const PROJECTS = 'projects';
export const SHEET = 'sheet';
export const JOIN = 'join';
export const QUESTIONS = 'questions';
export const ASKED = 'asked';
export const PONG = 'pong';
export const PACE = 'pace';
export const BYE = 'bye';

/** The server's limit on all that the options of one vote came from. */
export const SOURCES_MAX = 200;

/** @typedef {'at_least'|'more_than'} QuorumRule */
/** @typedef {{members?: number, quorum?: string, quorum_rule?: QuorumRule, quorum_of?: 'ballots'|'present', secrecy?: Secrecy, chair?: string, secretary?: string}} Meeting */
/** @typedef {string} Lang a BCP 47 tag, such as 'ar' or 'pt-BR' */
/** @typedef {string} Digits a numbering system of CLDR; a workshop's setting is 'latn' or 'arab' */
/** @typedef {string|{[lang: Lang]: any, plain?:string, struck?:boolean}} T a text in one or more languages; the last two are the pages' own: see annulled.js */
/** @typedef {number|string} Wire a whole number, or "p/q" */
/** @typedef {{item:string, round:number, options:string[]}} Source texts that people wrote, or ids of options, in a round that is closed */
/**
 * @typedef {object} Image
 * @property {string} full the SHA-256 of a JPEG or PNG file
 * @property {string} small that of a smaller copy
 * @property {number} w of `full`
 * @property {number} h
 * @property {T} [alt]
 * @property {'light'|'dark'|'any'} [backdrop] the background that a transparent logo needs. Absent if it is opaque: show it on a white tile
 */
/** @typedef {{accent?:string, logos?:Image[]}} Branding */
/** @typedef {{id:string, name:T}} Category of an ideas vote */
/** @typedef {'pending'|'approved'|'answered'|'hidden'} QuestionState */
/** @typedef {{question:number, text:string, state:QuestionState}} OwnQuestion */
/** @typedef {OwnQuestion & {votes:number}} Question */
/** @typedef {{type?:'questions', entry:number, list:Question[], more:number, pending?:number}} Questions `more`: how many are not listed; `pending`: for the console */
/** @typedef {{issued:number, valid:number, claimed:number, reissued:number, revoked:number, on_paper?:number, present?:number}} CardTotals */
/** @typedef {{id:string, text:T, detail?:T, image?:Image, answers?:string[], from?:Source[]}} Option `from`: what it came from */
/** @typedef {{id:string, text:T, prompt?:boolean}} Line */
/** @typedef {{kind:string, message:Said, option?:string, details?:true}} Notice */
/** @typedef {{strengths?:Line[], weaknesses?:Line[], opportunities?:Line[], threats?:Line[]}} Lines */
/** @typedef {'waiting'|'open'|'closed'} Status */
/** @typedef {'secret'|'pseudonymous'|'named'} Secrecy who may know of a ballot whose it is */
/** @typedef {'choice'|'approval'|'dots'|'points'|'ranking'|'scores'|'matrix'|'pairs'|'budget'|'texts'|'sheets'|'number'} BallotForm */
/** @typedef {'sums'|'ratings'|'grades'|'estimates'|'matrix'|'duels'|'rounds'|'budget'|'committee'|'concordance'|'words'|'sheets'|'histogram'} ResultForm */
/** @typedef {{ballot:BallotForm, result:ResultForm, unit:string, shares:boolean, chart?:ChartLayout}} Form `unit` is a key of the words `sheet`; with `shares` a score is a share of the base */
/** @typedef {{kind:'bars'|'diverging'|'range'|'plane'|'terms'|'none'|'histogram', unit:string, ranked:boolean, scale?:[Wire, Wire]}} ChartLayout `ranked`: once it is closed; `scale`: the values at the start and the end of a track */
/** @typedef {{phone?:number, hands?:number, tablet?:number, paper?:number}} Channels how the ballots came; absent where all came by phone */
/** @typedef {{id:string, state:'typing'|'ready'|'added'|'withdrawn', count:number}} Pile of paper ballots */
/**
 * @typedef {object} Round
 * @property {number} round
 * @property {Status} status
 * @property {number} ballots
 * @property {string} [check]
 * @property {true} [official]
 * @property {true} [totals] it is closed with ballots that can be counted; a secret round with too few has none
 * @property {true} [public] the room may see its result now
 * @property {boolean} [seen] the result was shown to the room
 * @property {T} [void]
 * @property {Record<string, T>} [void_options]
 * @property {number} [excluded]
 * @property {{min?:string, max?:string}} [limits] for staff: what the command `limit` set
 * @property {true} [opened] its encrypted ballots are listed
 * @property {true} [final] it is closed, and cannot be reopened
 * @property {true} [reopened]
 * @property {{before:string, after:string}[]} [edited]
 * @property {string[][]} [stacks] not for voters: merged responses, of which the first names the topic; absent while a sorted round is open
 * @property {number} [flip_chart] how many ideas were added from paper
 * @property {Record<string, number>} [hands] for staff: raised hands by option, with abstentions under ""
 * @property {'mixed'|'only'} [paper]
 * @property {Pile[]} [piles] for staff and assistants, while it is open
 * @property {Channels} [channels]
 * @property {Notice[]} [notices]
 * @property {true} [numbered] screens give its number, because another round of the vote counts or is waiting
 * @property {T} [question] for staff: the title that its voters saw, if the vote was reworded since
 * @property {Said[]} [history] the line that sums up the notices `annulled-other-round` and `replaced-vote`
 * @property {EarlierRound[]} [earlier]
 * @property {Record<string, number>} [voted_on] of reopened group work: by its place, the id of each project that the room has voted on
 */
/** @typedef {{item:string, round:number, same_question:boolean, added:string[]}} EarlierRound an annulled round before this one; `added`: the options that it lacked */
/** @typedef {{text: string, count: number}} Reason */
/** @typedef {{id: string, text: T, for?: Reason[], against?: Reason[], more?: {for?: number, against?: number}}} OptionReasons `more`: how many are left out */
/** @typedef {{vote: string, options?: string[], round?: number, optional?: boolean}} ReasonsRequest `round`: of that vote, which is to follow */
/**
 * @typedef {object} Params
 * @property {ReasonsRequest} [reasons]
 * @property {number} [decimals]
 * @property {number} [seats]
 * @property {string} [tie_break]
 * @property {string} [majority]
 * @property {'more_than'|'at_least'} [majority_rule]
 * @property {'cast'|'present'|'members'} [majority_of]
 * @property {number|'cards'} [eligible]
 * @property {unknown} [quorum]
 * @property {QuorumRule} [quorum_rule]
 * @property {Record<string, Wire>} [group_weights]
 * @property {string} [group_mode]
 * @property {number} [min]
 * @property {number} [max]
 * @property {T} [low] the organiser's label for `min` on a rating scale
 * @property {T} [high] and for `max`
 * @property {number} [dots]
 * @property {number} [cap]
 * @property {boolean} [use_all]
 * @property {number} [total]
 * @property {boolean} [exact]
 * @property {number} [credits]
 * @property {boolean} [negative]
 * @property {Axis[]} [axes]
 * @property {T[]} [grades]
 * @property {number} [max_ranked]
 * @property {Wire} [budget]
 * @property {Record<string, Wire>} [costs]
 * @property {number} [max_words]
 * @property {Category[]} [categories]
 * @property {string[]} [questions] that working groups answer
 * @property {number} [each] projects that a table may write down
 * @property {string} [money]
 * @property {Wire} [consensus_iqr]
 * @property {string} [model]
 * @property {string} [missing]
 * @property {string} [unranked]
 * @property {string} [variant]
 * @property {string} [rank_by]
 */
/** @typedef {{id:string, min:number, max:number, threshold?:Wire, weight?:Wire, name?:T, low?:T, high?:T}} Axis of a priority matrix */
/** @typedef {Record<string, Record<string, string>>} Outdated translations that were taken out of their texts, by path and language */
/**
 * @typedef {object} Item one item of the agenda
 * @property {string} id
 * @property {'slide'|'swot'|'vote'} kind
 * @property {T} title
 * @property {T} [note]
 * @property {T} [speaker_note] (facilitator, organiser)
 * @property {Outdated} [outdated] (facilitator, organiser)
 * @property {Record<string, string>} [originals] (facilitator, organiser) each text's original language, by path
 * @property {Image} [image] of a slide
 * @property {string} [deck] the deck that a slide is a page of
 * @property {number} [questions] a Q&A slide: how many questions the clicker steps through
 * @property {Option[]} [options]
 * @property {Lines} [lines]
 * @property {string} [method]
 * @property {Params} [params]
 * @property {Form} [form] what its method asks for and what its result looks like; pages know these and never a method
 * @property {'cards' | 'figures'} [as] how the texts of a vote are shown, a cloud if absent; or the note of a slide
 * @property {string[]} [taken_up] staff: the options whose projects the organisers put in the plan
 * @property {string} [carries] the vote whose outcome its options come from; for those who plan
 * @property {boolean} [decides] whether it adopts anything once it is closed
 * @property {string} [in_favour] of a motion: the option that approves it
 * @property {boolean} [implied_motion] `in_favour` follows from the options Yes and No, and is not in the agenda
 * @property {string} [role] what it contributes to the plan and the documents, if that is recorded
 * @property {string} [assumed_role] for staff, if it is not
 * @property {string[]} [roles] for staff: those that it can be given
 * @property {Agreement} [agreement] what the room made of a vote on priorities
 * @property {string} [confirms] of a motion on a list of priorities: their vote
 * @property {boolean} [priorities] whether the adopted options are the strategy's objectives, if the item says so
 * @property {{item: string, round: number}} [runoff_of] the round whose tie it settles
 * @property {string[]} [hidden_options] (facilitator, organiser) of an unopened vote: those made from hidden content, which the room is not sent
 * @property {string[]} [placeholders] the options whose text is hidden
 * @property {Source} [based_on] (facilitator, organiser) the result that its options were made from, as it was then
 * @property {number} [stands] the round whose result is that of the item
 * @property {number} [current] the round that screens show
 * @property {string} [replaces] the annulled vote whose place it took
 * @property {string} [replaced_by] the vote that took its place
 * @property {{word:string, item:string, text:T}[]} [hide_requests] each with the vote and its text that quote the word
 * @property {{word:string, text:T}[]} [covered] words that were taken down, for those who may show them again
 * @property {boolean} [shuffle]
 * @property {'written'|'reopened'} [privacy_notice] of an open anonymous vote: why others may see or work out the answer
 * @property {number} [ballot_bytes] of an open vote: the length to which a phone pads its ballot
 * @property {OptionReasons[]} [reasons] of a request for reasons, or on phones of a vote that has some
 * @property {{date: string, ranks: Record<string, number>}} [previous] its options' ranks at the group's last workshop; not on phones
 * @property {'columns'|'bars'|'donut'} [chart] automatic if absent, or if it does not suit the method
 * @property {'live'|'hidden'} [results] what a round begins with
 * @property {number} [batch] ballots that the live result of an anonymous vote holds back; never fewer than two
 * @property {Secrecy} [secrecy] of a vote; pseudonymous if absent
 * @property {{eligible?: number|'cards', quorum?: Wire, quorum_rule?: QuorumRule, secrecy?: Secrecy}} [own_rules] for staff, if the meeting has rules: what the vote itself states, which `replace` must send in place of the rules in force
 * @property {Wire[]} [quorums] by round, if they differ
 * @property {boolean} [settled] voting under this id was open at some time, so its secrecy stays
 * @property {Status} status
 * @property {number} round
 * @property {boolean} revealed
 * @property {number} [ends]
 * @property {'close'|'warn'} [then]
 * @property {number} [seconds]
 * @property {string} [check]
 * @property {Round[]} [rounds]
 */
/**
 * @typedef {object} Stage what is on the wall, and how; phones are not told `page`, `lang`, `theme`, `corner`, `questions_taken` or `next_image`
 * @property {'join'|'item'|'groups'|'plan'|'black'|'questions'} view
 * @property {string|null} item
 * @property {number|null} round
 * @property {boolean} [plan] the plan was on the wall, and everybody may read it
 * @property {boolean} qr
 * @property {boolean} frozen
 * @property {string} [option] of what tables wrote, the one project that is on the wall
 * @property {number} [page] of a long list, or the step of a count, to which somebody turned
 * @property {'picture'|'table'|'working'|'explained'|'findings'|'draft'|'agreed'} [face] of a result; for that of the plan, see showsAsAdopted
 * @property {'ranked'|'paper'} [order] of a result
 * @property {Lang} [lang] the first of the workshop unless said
 * @property {'light'|'dark'|'contrast'} [theme]
 * @property {'moderated'|'open'|'closed'} [questions] absent until audience questions are enabled; phones are told
 * @property {number} [question] the audience question on the projector; phones are told
 * @property {string} [question_text] (voter) the text of that question
 * @property {[number, number]} [position] (voter) the number of `item` in the agenda, and the number of items
 * @property {number} [results] (voter) the length of a welcome's `history`; absent if 0
 * @property {number} [questions_taken] questions shown since this item came on
 * @property {string} [reached] (facilitator, organiser) how far the workshop has come; after the first vote has opened, looking back does not move it
 * @property {string} [next_image] hash of the next slide's image
 * @property {boolean} [corner] false: the way in does not stand beside the views
 */
/** @typedef {{id:string, title:T, round:number}} EarlierResult in a welcome's `history`, which a hello asks for with `history: true` */
/** @typedef {{id:string, name:T, weight?:Wire}} Group */
/** @typedef {{host?:T, place?:T, signs?:T[], logo?:string}} Letterhead what papers that go out open and end with */
/**
 * @typedef {object} Workshop
 * @property {string} code
 * @property {T} title
 * @property {boolean} sample
 * @property {boolean} [rehearsal] a sample that is a copy of another workshop
 * @property {Meeting} [meeting] for staff
 * @property {number} [head_count] for staff
 * @property {string} [review_of] for staff: the join code of the plan that it reviews
 * @property {boolean} [archived]
 * @property {Lang[]} languages
 * @property {Record<Lang, import('./languages.js').Language>} [locales] of its languages without a complete catalogue
 * @property {Group[]} groups
 * @property {boolean} [group_required]
 * @property {number} [group_limit] smallest group that is shown on its own
 * @property {boolean} [self_paced] a survey
 * @property {Branding} [branding]
 * @property {'open'|'cards'} [admission]
 * @property {Letterhead} [letterhead] (facilitator, organiser)
 * @property {Outdated} [outdated] (facilitator, organiser)
 * @property {Record<string, string>} [originals] (facilitator, organiser) each text's original language, by path
 * @property {Record<string, Record<string, string>>} [translations] (facilitator, organiser) for documents, by wording and language
 * @property {BallotForm[]} [ballots] of all votes of the agenda, also of those that were not shown yet
 * @property {Digits} digits
 * @property {Item[]} items
 * @property {Stage} stage
 */
/** @typedef {{size:number, path:string}} Qr */
/** @typedef {{url:string, host:string, qr:Qr, plan?:{url:string, qr:Qr}, wifi?:{name:string, password?:string, qr:Qr}, alone?:true, local?:true, online?:{url:string, host:string, qr:Qr, down?:true, unconfirmed?:true}}} Join `local`: no phone can reach it; `alone`: because there is no network */
/** @typedef {{host:string, adapter:string, by:string}} Host an address of the server, and by which adapter it is reached */
/** @typedef {{phone:string, stage:string, desk:string, records:string, tablet?:{url:string, qr:Qr}, desk_qr?:Qr, assistant?:{id:string, url:string, qr:Qr}, hosts?:Host[]}} Pages `tablet`: for one that goes round */
/** @typedef {{option:string, with:string[], by:'order'|'backward', round?:number}} PartedTie who lost to an equal by the rule's own order */
/**
 * @typedef {object} Decision what a round decided; while it is open, how it would end now
 * @property {'adopted'|'rejected'|'tied'|'no-quorum'|'void'|'opinion'|'withheld'|'empty'} is
 * @property {string[]} [options] what is adopted, in order
 * @property {string[]} [open] between whom it is undecided, or who is next where a void option left its place
 * @property {number} [places] for how many places
 * @property {string} [needed] the least number that is enough
 * @property {string} [best]
 * @property {string} [of]
 * @property {PartedTie[]} [ties]
 * @property {{options: string[], among: string[], places: number}} [tie_break] the facilitator's choice between tied options
 * @property {{item: string, options: string[], among: string[], places: number}[]} [runoffs] what each runoff chose among them
 */
/** @typedef {{say:string, [place:string]:any}} Said a text of the words `sheet`; a place takes a number, {text:T} or {options:string[]} */
/** @typedef {null|Wire|{share:Wire}|{from:Wire, to:Wire, share?:boolean}|{text:T}|Said} Cell nothing is no number, which is not 0 */
/** @typedef {{id:string, place?:number, value?:Cell, notes?:Said[]}} SheetLine what an option came to */
/** @typedef {{caption:string, heads:Cell[], rows:[string, ...Cell[]][], remarks?:Said[]}} SheetTable a row begins with its option's id, or "" */
/** @typedef {{says?:Said[], lines?:SheetLine[], tables?:SheetTable[], figures?:GroupFigure[], decimals?:number, notes?:Said[]}} Sheet `lines` in the order of the result, absent where scores say it all; `figures` of the whole room beside those of its groups */
/**
 * @typedef {object} Result
 * @property {Decision} [decision] not in the results of single groups
 * @property {Record<string, Wire>} scores
 * @property {number} [untold] how many more texts were written than are told
 * @property {{all: number, categories?: Record<string, number>}} [cards] with `untold`: the topics and unsorted texts of the whole result
 * @property {true} [sensitive] a number question's total and mean could reveal an answer, so only the staff get them
 * @property {number} [answers_needed] how many answers a number question needs before it has a result
 * @property {Record<string, string>} [spellings] of texts, as most people wrote them
 * @property {Record<string, string[]>} [categories] by term, most frequent first
 * @property {{of:string, value:Wire}} base
 * @property {string[]} winners
 * @property {(string|string[])[]} ranking
 * @property {null|{options:string[], seats:number}} tie
 * @property {Record<string, Project>} [sheets] by table and number: "3-1"; as corrected, and without what is hidden or annulled
 * @property {Record<string, Translations>} [translations] by project
 * @property {{id: string, text: string, titled?: true, count: number | string, terms: string[], categories?: string[], omitted?: string, first?: string}[]} [topics] of a round that was sorted on the board
 * @property {Record<string, number>} [flip_chart] by term, how much of its score came from paper
 * @property {string[][]} [merged] groups of merged terms; the first term names the group
 * @property {{ballots:number, empty:number, spoiled?:number, invalid:number, counted:number, weight:Wire}} turnout
 */
/** @typedef {{how:T, decided?:T, tie?:T, margin?:T, robust?:T, equal?:T}} Explained why the result is what it is, in sentences */
/** @typedef {[Cell, number]} GroupFigure what a group says of an option, and its bar in thousandths of the longest */
/** @typedef {{id:string, most:number[], least:number[], joint:boolean}} FoundOption `most`, `least`: positions in the findings' `groups` */
/** @typedef {{options:FoundOption[], count:number, figures:GroupFigure[], people?:number, ballots?:number}} Finding the first few of `count` options, and each group's figure for the first */
/** @typedef {{groups:string[], support?:Finding, difference?:Finding, first_choice?:Finding, incomplete?:true}} Findings `incomplete`: a group lacks ballots, so the groups are not compared */
/** @typedef {{options:string[], text?:T}} AgreedPriority */
/** @typedef {{added:number, combined:number, reworded:number, at:number, vote?:{item:string, for:Wire, against:Wire, weighted:boolean}}} AgreementSummary */
/** @typedef {{list?:AgreedPriority[], summary?:AgreementSummary, draft?:AgreedPriority[], suspended?:AgreedPriority[], proposed?:AgreedPriority[], motion?:string, pending?:true, needs_vote?:true}} Agreement `list` is in force; `proposed` was put to `motion`, which is `pending` or has not passed */
/** @typedef {{id:string, merged?:string[], ballots:number, voters:number, of?:number, result?:Result, figures?:GroupFigure[]}} GroupTally `figures` in ballot-paper order */
/**
 * @typedef {object} Attendance phones get only the first three members
 * @property {number} voted
 * @property {number} [of] absent if nobody knows the total
 * @property {'head-count'|'checked-in'|'joined'|'eligible'|'working-groups'} [source]
 * @property {number} [missing] those of the total who have not voted
 * @property {number} [exceeded] the number present, if there are more ballots than that
 * @property {number} [members]
 * @property {number} [quorum] the ballots that it takes
 * @property {boolean} [quorum_met]
 * @property {'present'} [quorum_of] if it counts more than the ballots
 * @property {number} [needed] the votes that a majority of those present takes
 * @property {('paper'|'tablet'|'hands')[]} [in_use] from here on for staff, until the round closes
 * @property {number} [blocked_cards] reissued cards that cannot vote in this round
 * @property {true} [complete] everyone has voted
 * @property {true} [awaits_papers]
 * @property {true} [needs_number] the chair must confirm how many are present
 * @property {true} [holds_timer] a countdown may only warn
 * @property {number} [exposed_phones] secret ballots among papers, if they are so few that the teller can work them out
 */
/** @typedef {Pick<Attendance, 'of' | 'source'> & {recorded: number, in_documents?: number, counted_at?: number, arrived?: number, not_connected?: number}} RoomAttendance `recorded`: cards checked in or phones that joined; `arrived`: its rise since the head count at `counted_at` */
/**
 * @typedef {object} Tally
 * @property {'tally'} [type]
 * @property {boolean} [short] parts of a long result are left out
 * @property {string} [whole] the tag of all of it, which can be fetched once the round is closed
 * @property {string} item
 * @property {number} round
 * @property {number} entry
 * @property {number} ballots
 * @property {Attendance} [attendance] phones get it once the round is closed
 * @property {Channels} [channels]
 * @property {number[]} [supporters] for the staff: how many people gave each option points, in the order of the ballot
 * @property {number} [since]
 * @property {number} [compare] the earlier round whose result may be drawn beside this one; absent if either is annulled, the earlier one is empty, hidden or short of its quorum, a motion's turnouts differ, or two secret rounds differ by one ballot
 * @property {number} [needs] further votes before the result next changes; only while it holds ballots back
 * @property {Result} [result]
 * @property {Sheet} [sheet]
 * @property {Explained} [explained] phones get the parts that the projector shows
 * @property {Findings} [findings] of a closed vote on priorities; phones get them while the projector shows them
 * @property {GroupTally[]} [groups] phones get them while the projector shows them; in a very long tally, each has only `figures` and no `result`
 */
/** @typedef {{id:string, connected:number, voters:number, voted?:number, of?:number}} RoomGroup nobody knows how many of a group have voted in a secret vote */
/** @typedef {{task:'sorting'|'questions'|'paper', item?:string, round?:number, detail?:string}} Work */
/** @typedef {Work & {role:'facilitator'|'assistant', page:string}} WorkReport */
/**
 * @typedef {object} Room
 * @property {'room'} [type]
 * @property {number} connected
 * @property {number} voters counts each use of the tablet, and leaves out those whose card no longer works
 * @property {number} [people] not for voters: the attendance by device, if it differs from `voters`
 * @property {number} voted
 * @property {string} [item]
 * @property {boolean} saving
 * @property {true} [locked]
 * @property {RoomGroup[]} [groups]
 * @property {Attendance} [turnout] for voters: of the open vote on the projector
 * @property {number} [last] not for voters: when the item's newest ballot came, if that was since the server started
 * @property {CardTotals} [cards] not for voters
 * @property {number} [shown] for the projector: when its view appeared
 * @property {RoomAttendance} [attendance] from here on for staff
 * @property {[number, number][]} [walls] the size of each connected projector
 * @property {number} [behind] clients that are not reading their messages
 * @property {WorkReport[]} [work] also for assistants
 * @property {Record<string, number>} [cut_off] by group: online participants who lost their connection and have no ballot in the projected vote
 * @property {{voters:number, seconds:number, since:number}} [rush] 40 or more joined within 10 seconds; it lasts five minutes or until joining is locked, and samples have none
 * @property {{connected:number, largest:number, from:string}} [full] only reserved slots remain; `from` is the address with the most connections
 */
/** @typedef {{winner:string, loser:string}|{tie:string[]}|{skip:string[]}} Pair */
/** @typedef {{what?:string, lead?:string, with?:string, step?:string, by?:string, cost?:string, sign?:string, beneficiaries?:string, activities?:string, obstacles?:string}} Project what a table wrote down of one */
/** @typedef {{choice?:string, approve?:string[], points?:Record<string, number>, scores?:Record<string, any>, ranking?:(string|string[])[], pairs?:Pair[], words?:string[], categories?:string[], number?:string|number, table?:string, after?:number, seen?:number, ids?:number[], sheets?:Project[], withheld?:true}} Ballot `{}` abstains; `withheld`: a secret one that this phone did not cast */
/** @typedef {{round:number, id:string, ballot:Ballot, entry?:number, code?:string, edits?:{seen:number, projects:(ProjectEdit|null)[]}}} Mine `edits`: the facilitator's, to a table's sheet */
/** @typedef {Partial<Record<keyof Project, Record<string, string>>>} Translations by question, then by language */
/** @typedef {{corrected?:Project, hidden?:true|(keyof Project)[]}} ProjectEdit */
/** @typedef {'not-started'|'in-progress'|'done'|'dropped'} ProjectStatus */
/** @typedef {{at:number, day?:string, status:ProjectStatus, on_hold?:true, news?:string, translations?:Record<string, string>}} ProjectUpdate `translations`: of the news */
/** @typedef {ProjectEdit & {base:number, written:Project, translations?:Translations, timeline?:ProjectUpdate[]}} EditableProject */
/** @typedef {{voter:string, token:string, group:string|null, name?:string|null, remote?:true, long?:string, outside?:true, entries?:Record<string, number>, left_out?:string[], reset?:number, card?:number, card_group?:true, needs_card?:true, card_problem?:string, too_late?:string[]}} You outside: the door was locked before this voter came; entries: of the ballots that stand, by ITEM/ROUND; left_out: those of them that are not counted */
/** @typedef {{reason:string, retry_ms:number|null, text:string}} Bye */
/** @typedef {{above:number, upto?:number}} Cost both are the same for an exact amount */
/** @typedef {{item:string, votes?:Wire, over:{text:T, votes?:Wire}[]}} Runoff */
/** @typedef {Omit<Project, 'cost'> & {item:string, id:string, table:string, number?:string, cost?:Cost, void?:boolean, chosen?:boolean, planned?:boolean, funding?:{amount:number, money:string, in_other_currency?:true}, votes?:number, helpers?:number, translations?:Translations, status?:ProjectStatus, on_hold?:true, timeline?:ProjectUpdate[], adopted_by?:string, subject:string, origin?:'budget-vote'|'organisers'|'review', by_review?:string, taken_up?:boolean, changed?:string[], approved?:{cost?:Cost, by:string}, overdue_from?:string, start_overdue_from?:string, completion?:import('./register_types.d.ts').Completion}} PlanProject */
/** @typedef {{option:string, text:T, share?:Wire, percent?:string, vote?:{item:string, ballots:number, points:boolean, weighted:boolean}, question?:T, people?:number, ideas?:number, answers?:T[], void?:T, tied_with?:T[], runoff?:Runoff, dropped_by_room?:boolean, agreement?:AgreementSummary, on_ballot?:T[], added?:true, by_project?:true, projects:PlanProject[]}} Objective */
/** @typedef {{is:string, text:T}} LooseEnd what tomorrow's calls are about */
/** @typedef {{item:string, round:number, check?:string, ballots:number, voters:number, money?:string, cost?:Cost, remaining_cost?:Cost, current_cost?:Cost, approved_cost?:Cost, version?:{number:number, date:string}, adopted?:Plan, dropped?:number, uncosted?:number, costed?:number, covers?:'chosen'|'all', equal?:T, tracked?:boolean, points?:boolean, weighted?:boolean, objectives:Objective[], not_adopted?:Objective[], open:LooseEnd[]}} Plan the strategy, followed back from the log */
/** @typedef {{type:string, [member:string]:any}} Message */
