internal import QuorumCore

/// Common column names for the parts of examples, in snake case and in order of preference.
package enum PartNames {
    package static let chats = ["messages", "conversations", "conversation", "contents", "chat", "dialog", "dialogue"]
    /// Names under which a list of sentences is a chat.
    static let turnLists = ["messages", "conversations", "conversation", "chat", "dialog", "dialogue", "data"]
    package static let prompts = [
        "instruction", "instructions", "prompt", "question", "problem", "problem_statement", "query", "question_text",
        "question_stem", "user_input", "inputs", "input", "input_text", "user", "human", "mr",
        "meaning_representation",
    ]
    /// Names that are a prompt only beside a response, and only if the cells are sentences.
    static let documents = ["document", "article", "dialogue", "text", "source", "src", "source_text", "context"]
    static let contexts = [
        "input", "context", "contexts", "ctx", "passage", "paragraph", "document", "documents", "article", "story",
        "support", "evidence", "schema", "sql_context", "table", "background", "history", "body", "premise",
        "starter_code",
    ]
    package static let systems = FormField.systemNames
    static let responses = [
        "output", "outputs", "response", "responses", "completion", "completions", "solution", "generated_solution",
        "canonical_solution", "answer", "answers", "final_answer", "expected_answer", "best_answer", "long_answer",
        "multiple_choice_answer",
        "reply", "assistant", "target", "targets", "target_text", "output_text", "tgt", "summary", "highlights",
        "translation", "generation", "generations", "code", "sql", "query", "chosen", "ref", "human_reference",
    ]
    /// Responses that may be numbers without being labels.
    static let numericResponses = ["answer", "final_answer", "expected_answer"]
    /// Numbers that judge a response. Rows that differ in them are not duplicates.
    static let ratings = [
        "rating", "score", "reward", "rank", "quality", "helpfulness", "correctness", "coherence", "complexity",
        "verbosity", "harmlessness", "honesty", "toxicity",
    ]
    /// Labels that say what a prompt is about, and not how good its response is.
    static let topics = ["category", "topic", "tag", "intent"]
    static let preferences = [
        ("chosen", "rejected"), ("chosen_response", "rejected_response"), ("response_chosen", "response_rejected"),
        ("chosen_completion", "rejected_completion"), ("text_chosen", "text_rejected"), ("accepted", "rejected"),
        ("preferred_output", "non_preferred_output"), ("preferred", "dispreferred"), ("response_j", "response_k"),
        ("winner", "loser"),
    ]
    static let queries = ["anchor", "query", "question", "sentence", "text", "sent0"]
    static let positives = [
        "positive", "positives", "pos", "positive_passages", "positive_passage", "positive_ctxs", "pos_doc", "sent1",
    ]
    static let tokens = ["tokens", "words", "token", "word", "sentence", "text"]
    static let tokenIDs = ["input_ids", "token_ids"]
    static let choices = ["choices", "options", "endings", "candidates", "answer_choices", "mc1_targets"]
    /// The stems of choices in columns of their own, such as `option1` and `answer_a`. The empty one is for `A` to `E`.
    static let choiceStems = ["", "option", "choice", "ending", "answer", "sol", "op", "distractor"]
    static let choiceLabels = [
        "answer", "answer_key", "answer_index", "answer_idx", "gold", "correct", "cop", "correct_answer",
        "correct_answers", "correct_option",
    ]
    static let scores = ["score", "similarity", "similarity_score", "relatedness", "relatedness_score"]
    static let orderedPairs = [
        ("premise", "hypothesis"), ("claim", "evidence"), ("question", "sentence"), ("question", "passage"),
        ("question", "context"), ("query", "passage"), ("query", "document"),
    ]
    /// Pairs whose order does not matter, unless the label is about entailment.
    static let symmetricPairs = ["question", "sentence", "text", "sent", "s", "q"].flatMap { stem in
        [("1", "2"), ("_1", "_2"), ("_a", "_b")].map { (stem + $0, stem + $1) }
    }
    /// ISO 639-1 codes of widely translated languages, and some of their names. `id` and `no` are common otherwise.
    static let languages: Set<String> = Set(
        ("ar bg bn cs da de el en es et fa fi fr he hi hr hu it ja ko lt lv nl pl pt ro ru sk sl sv sw ta th tr uk "
            + "ur vi zh english german french spanish italian portuguese russian chinese japanese korean arabic hindi")
            .split(separator: " ").map(String.init))

    /// Whether a column says which picture or recording a row is about, as `video` and `image_id` do.
    static func refersToMedia(_ name: String) -> Bool {
        let words = name.split(separator: "_")
        return words.count <= 2
            && words.dropFirst().allSatisfy { ["id", "ids", "name", "path", "file", "url"].contains($0) }
            && ["image", "img", "video", "audio"].contains { words.first == $0[...] || words.first == $0[...] + "s" }
    }

    /// Whether a name such as `critique` or `label_reason` stands for a remark on an example.
    package static func isCommentary(_ name: String) -> Bool {
        name.split(separator: "_").contains(where: commentaryWords.contains)
    }

    private static let commentaryWords: Set<Substring> = [
        "comment", "comments", "critique", "explanation", "feedback", "justification", "note", "notes", "rationale",
        "reason", "reasons", "remark", "remarks", "why",
    ]

    static func isNegative(_ name: String) -> Bool {
        name.split(separator: "_").contains { $0 == "neg" || $0.hasPrefix("negative") }
    }

    static func isTags(_ name: String) -> Bool {
        name.split(separator: "_").contains { ["tags", "tag", "labels", "ner", "pos", "upos", "xpos"].contains($0) }
            || name == "label"
    }

    /// The stem of a name such as `option_b`, or nil if it does not end like that.
    static func choiceStem(_ name: String) -> String? {
        guard let last = name.last, "abcde012345".contains(last) else { return nil }
        let stem = String(name.dropLast(name.dropLast().hasSuffix("_") ? 2 : 1))
        return choiceStems.contains(stem) && (last.isLetter || !stem.isEmpty) ? stem : nil
    }
}
