package import Consensus
import QuorumCore
import ServiceRecords

extension Project {
    package var question: any Question { form.question(agree: policy.agree) }

    /// Compares answers question by question, however they are stored.
    package var formQuestion: FormQuestion { FormQuestion(form, agree: policy.agree) }
}
