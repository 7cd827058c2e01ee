// One node's side of a shared log (postgres_log.hpp): how far it has come in each workshop, and its one connection.
// postgres_log.cpp has what it writes, postgres_news.cpp how it connects and what it hears of the others, and
// postgres_blobs.cpp its blobs. postgres_workshops.cpp imports and deletes whole workshops, and postgres_directory.cpp
// stores the directory.
#pragma once

#include "server/log/postgres_log.hpp"
#include "server/log/postgres_tables.hpp"

#include <sawt/detail/first_entries.hpp>

#include <mutex>

namespace sawt::log::postgres {

class node final : public event_log, private shared_log {
public:
    node(database where, access how);  // throws failure

    boost::system::result<stored_entry> found(
        const workshop_record& record, const workshop_made& what, utc_seconds at) override;
    boost::system::result<void> change_secrets(
        const std::string& workshop, const std::function<std::string(const std::string&)>& change) override;
    boost::system::result<std::vector<placed>> append(std::span<const proposal> batch) override;
    boost::system::result<std::vector<workshop_record>> workshops() const override;
    boost::system::error_code take_out(const std::string& workshop) override;
    boost::system::error_code delete_everywhere(const std::string& workshop) override;
    boost::system::result<std::vector<std::string>> deleted_workshops() override;
    boost::system::error_code import_workshop(const workshop_import& from) override;
    boost::system::result<std::uint64_t> follow(const std::string& workshop, entry_number from, std::uint64_t most,
        const std::function<void(stored_entry&&)>& give) const override;
    boost::system::result<void> change_blob(
        const std::string& workshop, const std::string& name, const blob_change& change) override;
    boost::system::result<void> put_blob(
        const std::string& workshop, const std::string& name, std::string_view bytes) override;
    boost::system::result<blob_state> get_blob(const std::string& workshop, const std::string& name) const override;
    boost::system::result<std::vector<blob_info>> list_blobs(const std::string& workshop) const override;
    boost::system::result<std::string> directory() const override;
    boost::system::result<void> change_directory(const std::function<std::string(const std::string&)>& change) override;
    shared_log* shared() override { return this; }

private:
    using clock = std::chrono::steady_clock;

    // What is confirmed of a workshop.
    struct head {
        place last;
        std::uint64_t founded = 0;
        std::uint64_t edition = 0;  // of its secrets
        std::string secrets;
    };

    // What was read or written of one, and is not confirmed yet.
    struct step {
        head to;
        news heard;
        std::string lines{}, leaves{};  // of our own row
    };
    using steps = std::map<std::string, step>;

    void listen(listener to) override;
    boost::system::error_code look(bool confirm) override;
    void tell_present(const std::string& workshop, std::string text) override;
    health condition() const override;

    boost::system::error_code attempt(const std::function<void()>& work);
    void connect();
    void inspect_primary();
    void catch_up(bool confirm);
    step read_news(const rows& workshops, int row);
    void need_two_disks(std::string_view standby_names) const;
    bool write_steps(const steps& moved);
    void after_commit(steps done);
    void forget_deleted(const std::vector<std::string>& workshops);
    void exchange_present();
    void report_directory();
    void read_firsts(const std::string& workshop);
    placed put(const proposal& what, step& into);
    boost::system::result<void> write_confirmed(const std::function<void(connection&)>& write);
    boost::system::error_code read_blobs(const std::function<void(connection&)>& read) const;

    const database where_;
    const access how_;
    const std::vector<server> servers_;
    std::string name_;  // of its sessions

    std::mutex writing_;  // guards what follows; taken before `knowing_`
    std::optional<connection> link_;
    listener listener_;
    std::map<std::string, first_entries> firsts_;  // by workshop, once somebody listens or writes
    std::map<std::string, std::string> said_;      // of who is here
    clock::time_point said_at_{};
    clock::time_point inspected_at_{};
    std::map<std::string, std::vector<std::string>> elsewhere_;
    std::uint64_t directory_edition_ = 0;  // that the listener has

    mutable std::mutex reading_blobs_;  // guards the next two; never held together with another mutex
    mutable std::optional<connection> blob_link_;
    mutable server blob_link_to_;

    // Never held while the database is asked. Whoever has `writing_` reads all but `present_` without it.
    mutable std::mutex knowing_;
    std::map<std::string, head> heads_;
    server primary_;
    health health_;
    std::map<std::string, std::string> present_;
};

}  // namespace sawt::log::postgres
